import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { windowOf } from '#drawing/stage/content/logs';
import { sendRequest } from '#app/run/simulator';
import { realSimulator } from '#app/run/testing/real-simulator';
import { scenarios } from '#content/catalogue';
import { defined } from '#sim/core/testing/defined';
import { Cursor } from './cursor.svelte';
import { CuedDocument } from './document.svelte';
import { movesOf, sceneLoader } from './scene';

const EXAMPLE = readFileSync(
  new URL('../../../documents/files/markdown/testing/talk.md', import.meta.url),
  'utf8',
);
const block = (info: string, ...lines: string[]) => ['```' + info, ...lines, '```', ''].join('\n');
const LOSS = `## Loss\n${block('run', 'disconnect 1', 'produce a acks=1', 'wait 1s', 'crash 1', 'wait until election', 'wait 1s')}`;

async function documentOf(text: string) {
  const { simulator } = realSimulator(undefined, { scenarios });
  const { id } = await sendRequest(simulator, { type: 'addLesson', text, name: null, keep: true });
  const document = await CuedDocument.open(simulator, { scenarioId: id });
  onTestFinished(() => document.close());
  return document;
}

const outline = ({ cues }: CuedDocument) =>
  cues.map(({ kind, label, step }) => `${step} ${kind} ${label}`);

test('the example has its slides, steps, replay and included steps in the order of its text', async () => {
  const document = await documentOf(EXAMPLE);
  expect(outline(document)).toEqual([
    '0 step start',
    '1 slide our-set-up',
    '2 step a-normal-order',
    '3 step the-leader-is-cut-off',
    '4 step it-dies',
    '5 comparison the-same-night-with-acksall',
    '5 comparison the-same-night-with-acksall',
    '6 step when-the-old-leader-returns',
    '7 step when-the-old-leader-returns',
    '8 slide what-we-changed',
    '9 slide takeaway',
  ]);
  expect(document.cues.flatMap(({ notes }) => notes || [])).toEqual([
    'Ask who has ever lost a broker in production.',
    'This is the moment that matters. Let it sink in.',
  ]);
  expect(document.cues.at(-3)).toMatchObject({
    origin: 'When the old leader returns (in another cluster)',
  });
  expect(document.problems).toEqual([]);
});

test('a replay hurries to the first difference, and ends on the harm and its price in the author’s words', async () => {
  const document = await documentOf(EXAMPLE);
  const [difference, outcome] = document.cues.filter((cue) => cue.kind === 'comparison');
  const moves = await movesOf(document.session, defined(difference));
  expect(moves.at(-1)).toMatchObject({ frame: difference?.frame, pace: 'fast-forward' });
  expect(moves.reduce((sum, { ms }) => sum + ms, 0)).toBeLessThan(3_001);
  expect(outcome?.from).toBe(difference?.frame);
  expect(outcome?.text).toMatch(/^The shop never hears/);
  expect(outcome?.tradeOff).toMatch(/^Trade-off: With acks=all, a write waits/);
  expect(
    outcome?.info.sides.map(({ name, harms }) => [name, ...harms.map(({ text }) => text)]),
  ).toEqual([
    ['acks=1', '3 records lost', 'No errors'],
    ['acks=all', 'No record lost', '3 records not acknowledged'],
  ]);
});

test('a replay that ends with an election shows the records that the election loses', async () => {
  const cutShort = LOSS.replace('election\nwait 1s', 'election');
  expect(cutShort).not.toBe(LOSS);
  const { cues } = await documentOf(`${cutShort}## Again\n${block('replay', 'acks: all')}`);
  const outcome = cues.findLast((cue) => cue.kind === 'comparison');
  expect(outcome?.info.sides.map(({ harms }) => harms[0]?.text)).toEqual([
    '1 record lost',
    'No record lost',
  ]);
});

test('the end of the example’s replay shows the record that survives, beside those that are lost', async () => {
  const { cues, session } = await documentOf(EXAMPLE);
  const outcome = defined(cues.findLast((cue) => cue.kind === 'comparison'));
  const { compared } = await sceneLoader(session, outcome)(outcome.frame);
  expect(windowOf(defined(compared).moment.sides[0].frame, 4)).toMatchObject({
    first: 0,
    total: 4,
  });
});

test('a replay has only the commands so far, and later steps go on from the original run', async () => {
  const later = `## Later\n${block('run', 'produce z', 'wait 5s')}`;
  const document = await documentOf(`${LOSS}## Again\n${block('replay', 'acks: all')}${later}`);
  const endOf = async (label: string) => {
    const cue = defined(document.cues.findLast((each) => each.label === label));
    const { moment, compared } = await sceneLoader(
      document.session,
      cue,
    )('frame' in cue ? cue.frame : 0);
    return defined(moment ?? compared?.moment.sides[0]).frame;
  };
  const [loss, replay, end] = [await endOf('loss'), await endOf('again'), await endOf('later')];
  expect(replay.view.nowMs).toBe(loss.view.nowMs);
  expect(end.view.nowMs).toBe(loss.view.nowMs + 5_000);
});

test.each([
  ['min.insync.replicas: 3', 'min.insync.replicas=3'],
  ['replica.lag.time.max.ms: 5s', 'replica.lag.time.max.ms=5000'],
  ['broker.session.timeout.ms: 3s', 'broker.session.timeout.ms=3000'],
  ['unclean.leader.election.enable: true', 'unclean.leader.election.enable=true'],
  ['kafka: 3.9', 'Kafka 3.9 with the same settings'],
])('a replay takes %s', async (setting, name) => {
  const { cues, problems } = await documentOf(`${LOSS}## Again\n${block('replay', setting)}`);
  expect(problems).toEqual([]);
  expect(cues.at(-1)).toMatchObject({ info: { sides: [{}, { name }] } });
});

test('included steps keep their questions, and an author’s caption makes them one step', async () => {
  const range = block('include', 'leader-failover', 'from: crash', 'to: elected');
  const document = await documentOf(`Hello.\n## Theirs\n${range}## Mine\n${range}In my words.`);
  const kinds = (label: string) =>
    document.cues.flatMap((cue) => (cue.label === label ? cue.kind : []));
  expect(kinds('theirs')).toContain('question');
  expect(kinds('mine')).toEqual(['step']);
  const [theirs, mine] = document.cues.slice(-2).filter((cue) => cue.kind === 'step');
  expect(mine).toMatchObject({ name: 'Mine', text: 'In my words.', frame: theirs?.frame });
  expect(mine?.legs.map(({ pace }) => pace)).toEqual(['normal']);
});

test('an included Try it gets its later cases on request, and the cursor keeps its cue', async () => {
  const document = await documentOf(
    `## Try\n${block('include', 'acks-and-min-isr', 'step: try')}## End\n- Done`,
  );
  const cursor = new Cursor(() => document.cues);
  cursor.moveTo(defined(document.cues.at(-1)));
  expect(document.cues.map(({ kind }) => kind)).toEqual(['guess', 'result', 'slide']);
  await document.loadAllCases();
  expect(document.cues.length).toBeGreaterThan(4);
  expect([cursor.cue?.label, cursor.cue?.step, cursor.towards(-1)?.kind]).toEqual([
    'end',
    1,
    'result',
  ]);
});

test('a chosen consequence skips the others, and going back leads to the decision', async () => {
  const document = await documentOf(
    `${LOSS}## Which? {.decision}\n- All\n- Zero\n## A\n${block('replay', 'acks: all')}## B\n${block('replay', 'acks: 0')}## End\n- Done`,
  );
  const cursor = new Cursor(() => document.cues);
  const labelsOn = () => {
    const labels = new Set<string>();
    for (let cue = cursor.cue; cue !== undefined; cue = cursor.towards(1)) {
      cursor.moveTo(cue);
      labels.add(cue.label);
    }
    return [...labels];
  };
  expect(labelsOn()).toEqual(['start', 'loss', 'which', 'a', 'b', 'end']);
  cursor.moveTo(defined(cursor.towards(-1)));
  expect(cursor.cue?.label).toBe('which');
  cursor.moveTo(defined(cursor.consequenceOf(0)), { isChosen: true });
  expect(labelsOn()).toEqual(['a', 'end']);
});

test('a carried lesson plays under the name that the document gives it', async () => {
  const carried = '````lesson mine\n' + LOSS + 'The record is gone.\n````\n';
  const { cues } = await documentOf(
    `## Mine\n${block('include', 'mine', 'step: loss')}\n${carried}`,
  );
  expect(cues).toMatchObject([{ kind: 'step', text: 'The record is gone.' }]);
});

test('what does not exist is named in plain words, and the rest plays', async () => {
  const document = await documentOf(
    `Hello.\n## A\n${block('include', 'gone')}## B\n${block('include', 'leader-failover', 'step: nowhere')}## End\n- Done`,
  );
  expect(outline(document)).toEqual(['0 step start', '1 slide end']);
  expect(document.problems).toEqual([
    expect.stringContaining('no lesson “gone”'),
    expect.stringContaining('has no step “nowhere”'),
  ]);
});

test('a file’s problems name the line of each include and replay that cannot play', async () => {
  const { simulator } = realSimulator(undefined, { scenarios });
  const parts = [
    block('include', 'leader-failovr'),
    block('include', 'leader-failover', 'step: nowhere'),
    block('include', 'leader-failover', 'from: elected', 'to: crash'),
    block('replay', 'acks: 2'),
    block('replay', 'log.segment.bytes: 2'),
    block('include', 'leader-failover', 'step: try'),
  ];
  const text = LOSS + parts.map((part) => `## Part\n${part}`).join('');
  const { problems } = await sendRequest(simulator, {
    type: 'addLesson',
    text,
    name: 'f',
    keep: true,
  });
  expect(problems).toEqual(
    [
      /line 11.*You may mean “leader-failover”/,
      /line 15.*no step “nowhere”.*elected/,
      /line 20.*comes later/,
      /line 26.*“2” is not a value of acks/,
      /line 30.*no setting “log.segment.bytes”/,
    ].map((sentence): unknown => expect.stringMatching(sentence)),
  );
});

test.each([1, 2, 5, 20])(
  'a step that loses records rests on the loss, also %i s later',
  async (seconds) => {
    const commands = ['crash 2', 'crash 3', 'wait 12s', 'produce a acks=1', 'wait 1s', 'crash 1'];
    const repair = ['start 2', 'start 3', 'wait 12s', 'electLeader unclean', `wait ${seconds}s`];
    const document = await documentOf(
      `---\nmin.insync.replicas: 1\n---\n# Unclean\n## Alone\n${block('run', ...commands)}## Lost\n${block('run', ...repair)}`,
    );
    const cue = defined(document.cues.at(-1));
    const { moment } = await sceneLoader(document.session, cue)(cue.anchor);
    expect(moment?.frame.rule.verdict).toEqual({ kind: 'lost', count: 1 });
  },
);

test('a step that truncates a log rests on that, although the broker has rejoined since', async () => {
  const returns = block(
    'run',
    'produce b',
    'reconnect 1',
    'start 1',
    'wait until truncation',
    'wait 1s',
  );
  const document = await documentOf(`${LOSS}## Returns\n${returns}`);
  const cue = defined(document.cues.at(-1));
  const { moment } = await sceneLoader(document.session, cue)(cue.anchor);
  expect(moment?.frame.view.partition.isr).toContain(1);
  expect(moment?.frame.rule.verdict.kind).toBe('truncates');
});
