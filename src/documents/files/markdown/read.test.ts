import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { shortHash } from '#sim/core/short-hash';
import { kafkaBasics } from '#sim/models/kafka/basics';
import { MODELS } from '#sim/models/index';
import { FileError } from '../file-error';
import { identify, looksLikeOurs } from '../read-file';
import { readCommand } from './commands';
import { readMarkdown } from './read';

const EXAMPLE = readFileSync(new URL('testing/example.md', import.meta.url), 'utf8');
const read = (text: string) => readMarkdown({ text, name: 'incident.md' }).lesson;
const block = (info: string, ...lines: string[]) => ['```' + info, ...lines, '```', ''].join('\n');
const step = (...lines: string[]) => `## One\n${block('run', ...lines)}`;
const withHead = (...lines: string[]) => `---\n${lines.join('\n')}\n---\n${step('produce a')}`;

function errorOf(text: string): string {
  try {
    read(text);
  } catch (error) {
    if (error instanceof FileError)
      return error.sentence('f').replace(/^Cannot open f \(line (\d+)\)/, '$1');
    throw error;
  }
  return 'It opens.';
}

test('the example has its steps, and the caption, the prediction and the check belong to a block’s last command', () => {
  const { title, config, start, steps, checks, conclusion } = read(EXAMPLE);
  expect({ title, config }).toEqual({
    title: 'The leader crashes',
    config: kafkaBasics.defaultConfig,
  });
  expect(start).toEqual({
    label: 'start',
    text: 'Three brokers store one partition, and broker 1 leads.',
  });
  expect(steps.map(({ command, beat }) => [command.type, beat?.label])).toEqual([
    ['produce', undefined],
    ['runUntil', 'write'],
    ['crash', undefined],
    ['runUntil', 'elected'],
    ['advanceClock', undefined],
    ['start', undefined],
    ['runUntil', 'broker-1-returns'],
  ]);
  expect(steps[3]?.question).toEqual({
    ask: 'Broker 1 has crashed. What will the ISR be?',
    about: { of: 'isr' },
    choices: [
      { answer: [2, 3] },
      {
        answer: [1, 2, 3],
        feedback: 'A crashed broker sends no heartbeats, so the controller removes it.',
      },
      { answer: [2], feedback: 'Broker 3 has every committed record, so it stays.' },
    ],
  });
  expect(checks).toEqual([{ after: 'elected', expect: { leader: 2, leaderEpoch: 1 } }]);
  expect(steps[6]?.beat).toEqual({ label: 'broker-1-returns', name: 'Broker 1 returns', text: '' });
  expect(conclusion).toEqual({ takeaway: 'A committed record survives its leader.', related: [] });
});

test.each<[string, (text: string) => string]>([
  ['Windows', (text) => `\ufeff${text.replaceAll('\n', '\r\n')}`],
  ['an old Mac', (text) => text.replaceAll('\n', '\r')],
  [
    'tabs',
    (text) => text.replace(/^(produce|wait|crash|expect|-) /gm, '\t$1\t').replace(': 3', ':\t3'),
  ],
  ['* for lists', (text) => text.replace(/^- /gm, '* ')],
  ['bullets', (text) => text.replace(/^- /gm, '• ')],
  ['numbered lists', (text) => text.replace(/^- /gm, '1. ')],
  [
    'curly quotes',
    (text) => text.replace('produce a', 'produce “a”').replace(/title: (.*)/, 'title: “$1”'),
  ],
  ['unbreakable spaces', (text) => text.replaceAll(' ', '\u00a0')],
  ['spaces at both ends of each line', (text) => text.replace(/^.+$/gm, '    $&  ')],
  ['a blank line after each line', (text) => text.replaceAll('\n', '\n\n')],
  ['no blank lines', (text) => text.replaceAll('\n\n', '\n')],
  [
    'wrapped captions',
    (text) =>
      text
        .replace('committed, because', 'committed,\nbecause')
        .replace('no heartbeats', 'no\n  heartbeats'),
  ],
  [
    'emphasis',
    (text) =>
      text.replace('> Takeaway:', '**Takeaway:**').replace('from the ISR', 'from *the* `ISR`'),
  ],
  ['a takeaway under a heading', (text) => text.replace('> Takeaway: ', '## Takeaway\n\n')],
  [
    'Notion',
    (text) =>
      `# The leader crashes\n\n${text
        .replace(/^title.*\n/m, '')
        .replace(/\{#(\w+)\}/g, '\\{#$1\\}')
        .replace('min.insync.', 'min\\.insync\\.')}`,
  ],
  ['a takeaway in bold', (text) => text.replace(/> (Takeaway.*)/, '**$1**')],
  [
    'a takeaway below its word',
    (text) => text.replace('> Takeaway: A committed', '> **Takeaway:**\n>\n> A\n>\n> committed'),
  ],
  [
    'code in a prediction',
    (text) => text.replace('the ISR be', 'the `ISR` be').replace('- 2, 3', '- `2, 3`'),
  ],
  ['a wrapped title', (text) => text.replace('The leader crashes', 'The leader\n  crashes')],
  [
    'a comment among the commands',
    (text) => text.replace('crash 1', '## the fault\ncrash 1 # the leader'),
  ],
  ['a chat program’s words around a bare fence', (text) => `Here:\n\`\`\`\`\n${text}\`\`\`\``],
  ['dashes for the rules', (text) => text.replaceAll('---', '—')],
  ['a properties file’s settings', (text) => text.replace('replicas: 2', 'replicas=2')],
  [
    'a chat program',
    (text) => `Here is the lesson:\n\n\`\`\`\`markdown\n${text}\`\`\`\`\n\nHave fun.`,
  ],
  ['a chat program’s bare fence', (text) => `\`\`\`\n${text}\`\`\``],
  ['fences that end a line', (text) => text.replace(/(\S)\n```$/gm, '$1```')],
  ['tildes', (text) => text.replaceAll('```', '~~~')],
  ['underlined headings', (text) => text.replace(/^## (.*)/gm, '$1\n------')],
  [
    'other letter case',
    (text) =>
      text
        .replace('```run', '```Run')
        .replace('wait until highWatermark', 'Wait until high watermark'),
  ],
])('the example is the same with %s', async (_name, change) => {
  const text = change(EXAMPLE);
  expect(text).not.toBe(EXAMPLE);
  expect(looksLikeOurs(text)).toBe(true);
  const source = await identify(new TextEncoder().encode(text), null);
  expect(source.kind).toBe('lesson');
  expect(readMarkdown(source).lesson).toEqual(read(EXAMPLE));
});

test.each([
  ['produce none', { type: 'produce', acks: 'all', values: ['none'] }],
  ['crash broker 1', { type: 'crash', node: 1 }],
  ['produce a b acks=1', { type: 'produce', acks: '1', values: ['a', 'b'] }],
  [
    'produce "a b", 1.10, null # a comment',
    { type: 'produce', acks: 'all', values: ['a b', '1.10', null] },
  ],
  ['wait 1.5 s', { type: 'advanceClock', ms: 1_500 }],
  [
    'wait until isrShrink 3 limit=2min',
    { type: 'runUntil', until: { kind: 'isrShrink', broker: 3 }, limitMs: 120_000 },
  ],
  ['disconnect 1 controller', { type: 'disconnect', node: 1, peer: 'controller' }],
  ['fail-zone a', { type: 'failZone', zone: 'a' }],
  [
    'alterConfig unclean.leader.election.enable = true',
    { type: 'alterConfig', name: 'unclean.leader.election.enable', value: 1 },
  ],
  ['reassign 1,2,4 throttle=250kB/s', { type: 'reassign', replicas: [1, 2, 4], throttle: 250_000 }],
  [
    'configureConsumer app client.rack=c polling=true',
    { type: 'configureConsumer', client: 'app', config: { 'client.rack': 'c' }, polling: true },
  ],
  ['fetchFollowers 2', { type: 'fetchFollowers', only: [2] }],
])('reads the command %s', (line, command) => {
  expect(readCommand(line, 'kafka')).toEqual(command);
});

describe('steps', () => {
  const labelsOf = (text: string) =>
    [read(text).start, ...read(text).steps.flatMap(({ beat }) => beat ?? [])].map(
      ({ label }) => label,
    );

  test('a slug is unique, and is never only digits', () => {
    const text = ['Start', 'Again?', 'Again!', '2', '高水位', 'X {#again-1}'].map(
      (name) => `## ${name}\n${block('run', 'wait 1s')}`,
    );
    expect(labelsOf(text.join(''))).toEqual([
      'start',
      'start-1',
      'again',
      'again-2',
      'step-2',
      '高水位',
      'again-1',
    ]);
  });

  test('a first heading without commands is the opening, and a later one repeats the picture', () => {
    const { start, steps, opensAt } = read(
      `## Intro\nHello.\n${step('produce a')}## Summary\nThat is all.`,
    );
    expect([start.label, opensAt]).toEqual(['intro', 'intro']);
    expect(steps.at(-1)).toEqual({
      command: { type: 'advanceClock', ms: 0 },
      beat: { label: 'summary', name: 'Summary', text: 'That is all.' },
    });
  });

  test('the title is the front matter’s, or else a first heading, or else the file’s name', () => {
    const titles = [
      withHead('title: Bug #12: the leader dies'),
      `# Mine\n${step('produce a')}`,
      step('produce a'),
    ];
    expect(titles.map((text) => read(text).title)).toEqual([
      'Bug #12: the leader dies',
      'Mine',
      'incident',
    ]);
  });

  test('a wrapped sentence may go on with a number', () => {
    const choices = block(
      'predict leader',
      'Who?',
      '- 1',
      '- 3: It is broker',
      '  2. Broker 3 is next.',
    );
    const [only] = read(`${step('crash 1')}${choices}That is broker\n2. The epoch rises.`).steps;
    expect(only?.beat?.text).toBe('That is broker 2. The epoch rises.');
    expect(only?.question?.choices[1]?.feedback).toBe('It is broker 2. Broker 3 is next.');
  });

  test('a Try it’s settings change the lesson’s, and its heading does not take its address', () => {
    const slider = ['slider:', '  varies: min.insync.replicas', '  from: 1', '  to: 3'];
    const tryIt = block(
      'try',
      'commands: produce a',
      ...slider,
      'outcome: failed',
      'settings:',
      '  replica.lag.time.max.ms: 5s',
    );
    const text = `${withHead('brokers: 5', 'kafka: 3.6 # old')}## Try\nDrag it.\n${tryIt}`;
    expect(read(text).tryIt?.config).toEqual({ ...read(text).config, replicaLagTimeMaxMs: 5_000 });
    expect(labelsOf(text)).toEqual(['start', 'one', 'step-try']);
  });

  test('HTML in a caption stays text', () => {
    const html = 'So <script>alert(1)</script> <img src=x onerror=alert(1)> a < b';
    expect(read(`${html}\n${step('produce a')}`).start.text).toBe(html);
  });

  test('`assumes` becomes a sentence of feedback', () => {
    const { steps } = read(
      step('crash 1') +
        block(
          'predict leader',
          'Who leads?',
          '- Broker 1',
          '- nobody assumes: a crash is noticed at once',
        ),
    );
    expect(steps[0]?.question?.choices).toEqual([
      { answer: 1 },
      { answer: 'none', feedback: 'Your guess assumes that a crash is noticed at once.' },
    ]);
  });
});

test('settings have Kafka’s names and units, and MiniKafka’s commands choose that model', () => {
  const { config } = read(
    withHead(
      'brokers: 4',
      'replication.factor: 2',
      'replica.lag.time.max.ms: 10s',
      'kafka: 0.10',
      'zones: 2',
    ),
  );
  expect(config).toMatchObject({
    replicaLagTimeMaxMs: 10_000,
    kafka: {
      replicas: [1, 2],
      zones: ['a', 'b', 'a', 'b'],
      behaviour: { truncateByHighWatermark: true },
    },
  });
  expect(read(step('produce a', 'fetchFollowers')).modelId).toBe('minikafka');
});

test('a base never changes, and a document that names none has the newest', () => {
  const hashOf = (head: string) => shortHash(JSON.stringify(read(withHead(head)).config));
  const bases = ['kafka/1', 'kafka/2', 'kafka/3', 'kafka/4', 'minikafka/1'];
  expect(bases.map((base) => hashOf(`base: ${base}`))).toMatchInlineSnapshot(`
    [
      "2eccb8f0",
      "9b084303",
      "19d324e0",
      "19d324e0",
      "81e5d3aa",
    ]
  `);
  expect(hashOf('title: Mine')).toBe(hashOf('base: kafka/4'));
  expect(hashOf('model: minikafka')).toBe(hashOf('base: minikafka/1'));
});

test.each(MODELS)(
  'the built-in documents of $id, which name no base, have its defaults',
  (model) => {
    expect(read(withHead(`model: ${model.id}`)).config).toEqual(model.defaultConfig);
  },
);

const MISTAKES = [
  step('produce a acks 1'),
  step('produce a; wait 1s'),
  step('produce a #first'),
  step('wait until election limit=120'),
  `Here it is:\n\n${withHead('title: Mine', 'brokers: 5')}`,
  step('crash 1') + block('replay', 'acks: all'),
  `## One {.slide}\n${block('run', 'produce a')}`,
  `${step('crash 1')}## Two\n${block('replay')}`,
  `${step('crash 1')}## Two\n${block('replay', 'acks: [1, 2]')}`,
  block('replay', 'acks: all') + step('crash 1'),
  block('include', 'from: elected'),
  block('include', 'log-truncation', 'form: elected'),
  block('include', 'log-truncation', 'step: a', 'to: b'),
  `${step('crash 1')}\`\`\`\`lesson mine\n${step('crahs 1')}\`\`\`\``,
  `${step('crash 1')}\`\`\`\`lesson\n${step('crash 1')}\`\`\`\``,
  step('crash 1') + block('runn', 'wait 1s'),
  `---\ntitel: Mine\nbrokers: 99\nmin.insync.replica: 2\nminutes: 0\n---\n${step('crahs 1', 'wait 2', 'expect leadr=2')}`,
  withHead('controllers: combined'),
  withHead('producers: app interval=1s,2s'),
  step('crash 1') + block('predict leader', 'Who?', '- 1', '- Broker 2 - it has the most'),
  step('crash 1') + block('predict outcome', 'What?', '- done', '- NOT_ENOUGH_REPLICA'),
  step('crash 1') + block('challenge', 'task: Go.', 'goal:', '  leader: 2'),
  step('crash 1') +
    block(
      'try',
      'commands: pause 1',
      'slider:',
      '  varies: length of pause 1',
      '  from: 1',
      '  to: 18',
    ),
  step('crahs 1'),
  step('restart 1'),
  step('frobnicate'),
  step('crash'),
  step('crash 1 2'),
  step('crash leader'),
  step('crash 1 kep=0'),
  step('wait 2'),
  step('wait'),
  step('wait 0.5ms'),
  step('wait for leaderChange'),
  step('wait until'),
  step('wait until leaderChanges'),
  step('wait until newLeader'),
  step('wait until lunch'),
  step('produce "a'),
  step('produce a acks='),
  step('setLink 1 2 broken'),
  step('produce a', 'expect leadr=2'),
  step('produce a', 'expect hw=2'),
  step('produce a', 'expect leader 2'),
  step('produce a', 'expect leader=two'),
  step('produce a', 'expect isr=2 3'),
  step('produce a', 'expect logEndOffset=2'),
  step('produce a', 'show isrs'),
  step('produce a', 'show isr brokers=7'),
  step('produce a') + block('predict', 'What?', '- 1', '- 2'),
  step('produce a') + block('predict leo 2', 'What?', '- 1', '- 2'),
  step('produce a') + block('predict logEndOffset', 'What?', '- 1', '- 2'),
  step('produce a') + block('predict isr', 'What?', '- All three', '- 2'),
  step('produce a') + block('predict isr', 'What?', '- 2, 3', '- 3, 2'),
  step('produce a') + block('predict isr', '- 1', '- 2'),
  step('produce a') + block('predict isr', 'What?'),
  step('produce a') + block('quiz', 'What?'),
  step('produce a') + block('', 'crash 1'),
  step('produce a') + block('challenge', 'task: Crash it.'),
  step('produce a') + block('challenge', 'task: Crash it.', 'goal: leads 3'),
  step('produce a') +
    block('try', 'commands: [pause 1, wait 5s, resume 1]', 'slider:', '  varies: length of crash'),
  step('produce a') + block('try', 'commands: [pause 1, wait 5s, resume 1]', 'slidr: 1'),
  '## One {#a}\n```run\nproduce a\n```\n## Two {#a}\n```run\nproduce a\n```',
  '## One\n```run\nproduce a\n\n## Two\n```run\nproduce a\n```',
  '# Notes\n\nNothing to run.',
  block('run', 'produce a', 'expect leader=1'),
  `---\ntitle: Mine\n${step('produce a')}`,
  withHead('title: Mine', 'min.insync.replica: 2'),
  withHead('title: Mine', 'log.segment.bytes: 2'),
  withHead('title: Mine', 'acks: 1'),
  withHead('title: Mine', 'brokers: many'),
  withHead('title: Mine', 'brokers: 99'),
  withHead('title: Mine', 'broker.session.timeout.ms: soon'),
  withHead('title: Mine', 'replication.factor: 4'),
  withHead('topics: [{name: orders}]', 'replication.factor: 2'),
  withHead('title: Mine', 'kafka: latest'),
  withHead('title: Mine', 'title: Yours'),
  withHead('title: Mine', 'keywords: [a, b', 'brokers: 3'),
  withHead('title: Mine', 'model: redpanda'),
  withHead('brokers: *n'),
  withHead('keywords: &a [*a]'),
];

test('each error has its line, and says what to write', async () => {
  const shown = MISTAKES.map(
    (text) => `${text.trim().replace(/(.{80}).+/, '$1…')}\n→ ${errorOf(text)}\n`,
  );
  expect(shown.filter((each) => !/→ \d+: /.test(each))).toEqual([]);
  await expect(shown.join('\n')).toMatchFileSnapshot('testing/errors.txt');
});

test('a document past the limit is rejected', () => {
  expect(errorOf(step('produce a') + ' '.repeat(2 ** 20))).toContain('limit of 1 MiB');
});

test.each([
  '*a',
  '[',
  '> ',
  '`',
  '# a\n',
  '```run\n```\n',
  'a\n',
  '"',
  ' ',
  '- ',
  '{',
  '\\',
  'a=',
  'a: b\n',
  '<a ',
  '<a "',
  '<!--',
  '<!---->',
  '![',
  '**a _',
  '- > ',
  '1. ',
  '{#',
  '|a',
  '|-|\n',
  '---\n',
  ' - a\n',
])('no document that repeats %j breaks the reader', (piece) => {
  // Marks on one line can nest, so there are enough to overflow the stack. Lines need only exceed the errors that are listed.
  const filler = piece.repeat(piece.includes('\n') ? 500 : 50_000);
  for (const text of [
    filler + step('produce a'),
    step(filler),
    `${filler.slice(0, 9_000)}\n${step('produce a')}`,
    `## ${filler}\n- ${filler}`,
    withHead(`title: a\n${filler}`),
    step('produce a') + block('predict isr', filler),
  ])
    expect(errorOf(text)).toMatch(/^(\d+: .{10,800}|It opens)\.(\nLine \d+: .{10,800}\.){0,19}$/);
});
