import english from 'virtual:essay';
import chinese from 'virtual:essay.zh';
import { memoize } from 'es-toolkit';
import { expect, test } from 'vitest';
import { headOf } from '#drawing/stage/content/status';
import { brokerFacts } from '#app/learn/essay/broker-facts';
import { readFigure } from '#app/learn/essay/figure-words';
import { plainText, type Block, type Document } from '#app/ui/documents/document';
import { NINE_DAYS } from '#content/essay/bad-days';
import {
  clusterOf,
  DECISIONS,
  KAFKA_DESIGN,
  producerConfigOf,
  type Decision,
} from '#content/essay/design';
import { BENCHES, FIGURES, OPENING, storyRequest } from '#content/essay/figures';
import { outcomeText } from '#content/essay/outcome';
import { faultyLinkOf } from '#sim/engine/playback/route';
import { kafkaDefaults } from '#sim/models/kafka/defaults';
import { storyOf } from '#worker/essay/story';

function textOf(block: Block): string {
  if (block.kind === 'list') return block.items.map(plainText).join('\n');
  return block.kind === 'fenced' || block.kind === 'table' ? '' : plainText(block.text);
}
const prose = english.map(textOf).join('\n');

const play = memoize((choice: string) => {
  const [name = '', option = ''] = choice.split(' ');
  const { trial, shown } = storyRequest(name, option);
  return storyOf(trial, shown);
});

/** A choice, what the prose says of it, its outcome, and what the figure must show on the way, in order. */
const STATEMENTS = [
  ['copies one', 'a dead disk takes all four orders', '✗ 4 orders lost', /loses everything/],
  [
    'copies three',
    'the first broker gets everything back',
    '✓ Kept',
    /Broker 2 becomes.*Broker 1 copies “a”, “b”, “c” and “d”/,
  ],
  [
    'pulling present',
    'the question doubles as a receipt',
    '✓ Kept',
    /3: I have 3.*3: I have 4.*knows that it has “d”.*knows that it has “e”.*one after the other/,
  ],
  [
    'pulling away',
    'gets its backlog in a batch',
    '✓ Kept',
    /Broker 3 crashes.*“e”.*restarts.*3: I have 3.*Broker 3 copies “d” and “e”.*a single batch/,
  ],
  [
    'saved leader',
    'its successor can’t keep it',
    '✗ Order lost',
    /hears “saved”.*takes over.*Broker 1 deletes “d”/,
  ],
  [
    'saved everyone',
    'after 21 seconds it gets',
    '✓ Kept after 21 s',
    /Broker 1 deletes “d”.*again.*hears “saved”/,
  ],
  ['readers leader', 'never reaches the warehouse', '✗ Order lost', /never saw it/],
  [
    'readers everyone',
    'only once it is safe',
    '✓ Kept after 21 s',
    /Brokers 1 and 3 copy “d”.*warehouse reads/,
  ],
  ['repeats stored', 'a second teapot', '✗ Stored twice', /again/],
  [
    'repeats recognized',
    'tries again after 30 seconds',
    '✓ Kept after 32 s',
    /30 s: The shop gives up.*recognized the repeat/,
  ],
  ['waiting everyone', 'You just never get to take it', '✗ Shop closed', /keep trying/],
  [
    'waiting others',
    'the shop takes orders again',
    '✓ Kept',
    /crashes.*stops waiting for broker 3.*hears “saved”/,
  ],
  ['lag short', '11 seconds with the short limit', '✓ Kept after 11 s', /11 s: Broker 2 leaves/],
  ['lag long', '33 with the long one', '✓ Kept after 33 s', /33 s: Broker 2 leaves/],
  [
    'majority follower',
    'keeps the customer waiting for 9 seconds',
    '✓ Kept after 9 s',
    / 0 s: Broker 2 copies.*9 s: Broker 3 leaves.*within \d ms, but .* waited 9 seconds/,
  ],
  [
    'majority two',
    'When two die, the list wins',
    '✓ Kept',
    /Broker 2 crashes.*Broker 1 crashes.*Broker 3 becomes.*Broker 3 is no majority/,
  ],
  [
    'minimum one',
    'All four orders are gone',
    '✗ 4 orders lost',
    /Broker 1 becomes.*Brokers 2 and 3 delete “a”, “b” and “c”/,
  ],
  [
    'minimum two',
    '12 seconds later',
    '✓ Kept after 12 s',
    /3 leave.*keep trying.*Broker 3 becomes/,
  ],
  ['minimum three', 'Three survives this day', '✓ Kept after 11 s', /keep trying/],
  [
    'election unclean',
    'when those two return, they delete it',
    '✗ Order lost',
    /broker 3 takes over.*Brokers 1 and 2 delete “d”/,
  ],
  [
    'election clean',
    'nobody can write until',
    '✓ Kept',
    /^(?!.*3: Cut off).*1: Cut off.*2: Cut off.*Nobody may lead.*repaired.*Broker 2 becomes/,
  ],
  [
    'list leader',
    'there are two lists',
    '✗ Order lost',
    /broker 2 takes over.*Broker 3 deletes.*1: My list: 1, 3.*hears “saved”/,
  ],
  [
    'list controller',
    'gives up on it after 30 seconds',
    '✓ Kept after 30 s',
    /2: My list: 2, 3.*asks the controller.*1: My list: 1, 2, 3.*30 s: The shop gives up/,
  ],
  [
    'epochs early',
    'the lag limit to 5 seconds',
    '✓ Kept after 5 s',
    /Broker 3 copies.*5 s: Broker 1 asks.*was accepted/,
  ],
  [
    'epochs late',
    'says 0, the controller has moved on to 1',
    '✓ Kept after 12 s',
    /asks the controller.*takes over.*old epoch.*was rejected/,
  ],
  [
    'quorum one',
    'The dead follower stays on the list, and “e” waits for it',
    '✗ Shop closed',
    /^(?!.*leaves)0 s: A controller crashes.*hears “saved”.*Broker 3 crashes.*cannot take order “e”/,
  ],
  [
    'quorum three',
    'the shop is back after 10 seconds',
    '✓ Kept after 10 s',
    /A controller crashes.*hears “saved”.*Broker 3 crashes.*Broker 3 leaves.*“e” is safe/,
  ],
  [
    'truncation watermark',
    'ends up on none',
    '✗ Order lost',
    /hears “saved”.*3: My high watermark: 3.*Broker 3 deletes “d”.*Broker 3 becomes.*Brokers 1 and 2 delete “d”/,
  ],
  [
    'truncation epochs',
    'still has “d” when its turn comes',
    '✓ Kept',
    /^(?!.*delete).*Broker 1 crashes.*Broker 2 crashes.*Broker 3 becomes/,
  ],
  [
    'return leader',
    'If it ends after “c”',
    '✗ Order lost',
    /^(?!.*3: My log).*“x”.*1: My log ends in epoch 0.*Broker 1 asks.*it ends after “c”.*Broker 1 deletes “d”.*Broker 1 copies “x”.*logs agree/,
  ],
  [
    'return followers',
    'If it ends after “d”, everything stays',
    '✓ Kept',
    /^(?!.*delete).*2: Epoch 0 ended after “d”.*Broker 1 asks.*it ends after “d”.*Broker 1 copies “x”/,
  ],
  [
    'power together',
    'all three forget “d” at the same instant',
    '✗ Order lost',
    /3: “d” is only in memory.*power fails at brokers 1, 2 and 3(?!.*is only in memory)/,
  ],
  [
    'power apart',
    'only one forgets it, and fetches it back',
    '✓ Kept',
    /power fails at broker 1.*Broker 1 copies “d”/,
  ],
  [
    'elr last',
    'wipes out three orders',
    '✗ 3 orders lost',
    /^(?!.*eligible).*Brokers 2 and 3 delete “a”, “b” and “c”.*1: ✗ Lost: “a”, “b”, “c”/,
  ],
  [
    'elr eligible',
    'Choosing the follower keeps them',
    '✓ Kept after 12 s',
    /Broker 2 leaves.*Broker 3 leaves.*3: Still eligible.*Broker 3 becomes/,
  ],
] as const;

test.each(STATEMENTS)('%s: “%s”', async (choice, words, outcome, course) => {
  const story = await play(choice);
  const ordered = story.frames.find(({ event }) => event.type === 'RecordQueued');
  const seen = story.frames.flatMap((frame, at) => [
    ...story.captions
      .filter(({ first }) => first === at)
      .map(
        ({ text }) =>
          `${Math.round((frame.view.nowMs - (ordered?.view.nowMs ?? NaN)) / 1_000)} s: ${text}`,
      ),
    ...brokerFacts(story)(frame).map(({ broker, text }) => `${broker}: ${text}`),
    ...frame.view.brokers
      .filter((broker) => headOf(frame, broker).status.text === 'Cut off')
      .map(({ brokerId }) => `${brokerId}: Cut off`),
  ]);
  expect(prose).toContain(words);
  expect(outcomeText(story.outcome)).toBe(outcome);
  expect([...seen, story.result].join(' ')).toMatch(course);
  // A fetch response fades at its follower, so a lost one would be seen to cross the broken link.
  const crossing = story.frames.flatMap(({ view, transition }) =>
    transition.phases
      .flatMap(({ flights }) => flights)
      .filter(
        ({ message }) =>
          message.kind === 'FetchReply' && faultyLinkOf(message, view)?.state === 'cut',
      ),
  );
  expect(crossing).toEqual([]);
});

test('every choice has a statement, and so has every number in digits', async () => {
  const choices = Object.entries(FIGURES).flatMap(([name, { options }]) =>
    Object.keys(options).map((option) => `${name} ${option}`),
  );
  expect(STATEMENTS.map(([choice]) => choice)).toEqual(choices);
  const [
    {
      frames: [first],
    },
    { frames: late },
  ] = [await play('lag long'), await play('epochs late')];
  expect([late[0], late.at(-1)].map((frame) => frame?.view.partition.leaderEpoch)).toEqual([0, 1]);
  expect(first?.view.clients?.producers[0]?.settings['delivery.timeout.ms']).toBe(120_000);
  const defaults = [
    `silent for ${kafkaDefaults([1]).brokerSessionTimeoutMs / 1_000} seconds`,
    `replica.lag.time.max.ms is ${(first?.view.settings.replicaLagTimeMaxMs ?? 0) / 1_000} seconds`,
    'gives up after two minutes',
  ];
  for (const words of defaults) expect(prose).toContain(words);
  const rest = [...STATEMENTS.map(([, words]) => words), ...defaults].reduce(
    (text, words) => text.replace(words, ''),
    prose,
  );
  // Names and versions are not measured, and designs.test.ts counts the designs.
  const names =
    /(brokers? |epoch |KIP-|Kafka |version |=)[\d.]+( and \d)?|192 designs|the 48|other 144/gi;
  expect(rest.replace(names, '').match(/.{0,20}\d.{0,20}/g)).toBeNull();
});

test.each([
  ['power together', [3, 3, 3]],
  ['power apart', [3, 4, 4]],
])('in “%s”, the logs lose the order as the caption says so', async (choice, ends) => {
  const { frames, captions } = await play(choice);
  const { first = 0, last = 0 } = captions.find(({ text }) => text.includes('power fails')) ?? {};
  expect(first).toBeGreaterThan(0);
  for (const { view } of frames.slice(first, last + 1))
    expect(view.brokers.map(({ log }) => log.endOffset)).toEqual(ends);
});

test('the settings to copy and the numbers in options are those that are played', () => {
  const lines = english.flatMap((block) => (block.kind === 'fenced' ? block.text.split('\n') : []));
  const { minInsyncReplicas, kafka } = clusterOf(KAFKA_DESIGN);
  const settings = {
    'default.replication.factor': kafka?.replicas.length,
    'min.insync.replicas': minInsyncReplicas,
    'unclean.leader.election.enable': kafka?.uncleanLeaderElection,
    ...producerConfigOf(KAFKA_DESIGN),
  };
  for (const setting of Object.entries(settings)) expect(lines).toContain(setting.join('='));
  for (const option of ['short', 'long']) {
    const { replicaLagTimeMaxMs } = clusterOf(storyRequest('lag', option).trial.design);
    expect(lines).toContain(`${option}: ${replicaLagTimeMaxMs / 1_000} seconds`);
  }
});

test('the essay shows every figure once', () => {
  const named = english.flatMap((block) =>
    block.kind === 'fenced' ? (/^figure (.*)/.exec(block.info)?.[1] ?? []) : [],
  );
  expect(named).toEqual(Object.keys(FIGURES));
});

test('the opening picture is the day of the first paragraph', async () => {
  expect(english[1]).toMatchObject({ info: 'opening' });
  expect(prose).toContain(
    'Orders “a”, “b” and “c” are still there. Of order “d” there is no trace',
  );
  const { frames, lost } = await storyOf(OPENING, []);
  const logs = frames.at(-1)?.view.brokers.map(({ log }) => log.records.map(({ value }) => value));
  expect({ lost, logs }).toEqual({ lost: ['d'], logs: [['a', 'b', 'c'], [], []] });
});

test('each part has a workbench, with just the days and decisions of the figures before it', () => {
  const names = english.flatMap((block) => {
    if (block.kind === 'heading') return block.depth === 2 ? block.id : [];
    return block.kind === 'fenced' && /^(figure|workbench)/.test(block.info) ? block.info : [];
  });
  expect(names.join()).toMatch(
    /^part-one,.*,figure election,workbench part-one,part-two,.*truncation.*elr,workbench$/,
  );
  for (const { name, days, decisions } of BENCHES) {
    const met = names
      .slice(0, names.indexOf(`workbench ${name}`.trim()))
      .map((each) => Object.values(FIGURES[each.replace('figure ', '')]?.options ?? {}));
    const played = new Set<string>(met.flat().map(({ day }) => day));
    const isDecided = (decision: Decision) =>
      met.some((options) => new Set(options.map(({ design }) => design[decision])).size > 1);
    expect(days).toEqual(NINE_DAYS.filter((day) => played.has(day)));
    expect(decisions).toEqual(DECISIONS.filter(isDecided));
  }
});

test('commands and version caveats are folded, and the settings to copy are not', () => {
  const isFolded = (words: string) =>
    english
      .filter((block) => JSON.stringify(block).includes(words))
      .map(({ fold }) => fold !== undefined);
  for (const words of ['kafka-features.sh', 'Kafka 3.7', 'Kafka 4.', '__consumer_offsets'])
    expect(new Set(isFolded(words)), words).toEqual(new Set([true]));
  for (const words of ['default.replication.factor=3', 'never restart the last broker'])
    expect(isFolded(words), words).toEqual([false]);
});

test('the Chinese has the same blocks, anchors, links, settings and numbers', () => {
  const outlineOf = (block: Document[number]) => ({
    kind: block.kind,
    isFolded: block.fold !== undefined,
    names: JSON.stringify(block)
      .match(/"(id|href|info)":"[^"]*"|[a-z.]+=[\w-]+/g)
      ?.sort(),
    numbers: [...new Set(textOf(block).match(/\d+/g))].sort(),
  });
  expect(chinese.map(outlineOf)).toEqual(english.map(outlineOf));
  expect(
    chinese.map(textOf).filter((text) => text !== '' && !/\p{Script=Han}/u.test(text)),
  ).toEqual([]);
});

test('a figure that does not fit its runs tells the writer what to do', () => {
  expect(() => readFigure('copy', '')).toThrow(/use one of: copies/);
  expect(() => readFigure('copies', 'question: Why?\none: One\ntwo: Two\nbutton: Go')).toThrow(
    /question, one, three, button/,
  );
});
