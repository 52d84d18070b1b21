/** What the stage says must be true of the frame. */
import { range } from 'd3';
import { once, union } from 'es-toolkit';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Command } from '#sim/core/command';
import { defined } from '#sim/core/testing/defined';
import type { FrameData } from '#analysis/reports/index';
import { caseCount, seeds } from '#testing/random-cases';
import { framesOf, sandboxFrames, stepsIn } from '../testing/frames';
import { producerCard } from './clients';
import { contentOf } from './partition';

const contentAt = (frame: FrameData) =>
  contentOf({ frame, flights: frame.transition.flights, isStop: true }, 7);

/** The fixed seeds give each check something to look at. */
const randomRuns = once(() =>
  Promise.all(union(range(1, 9), seeds(8)).map((seed) => sandboxFrames(3 + (seed % 3), seed))),
);

const LINK_FAULTS = (
  [
    [1, 'controller', 'Broker 1 is not fenced yet'],
    [3, 'controller', 'Broker 3 is not fenced yet'],
    [3, 1, 'Broker 3 cannot fetch'],
    [2, 1, 'Broker 2 cannot fetch'],
  ] as const
).map(([node, peer, verdict]) => ({
  ends: `${node} and ${peer}`,
  command: { type: 'disconnect', node, peer } as const,
  verdict,
}));

async function after(...given: Command[]) {
  const commands: Command[] = [{ type: 'advanceClock', ms: 600 }, ...given];
  const frames = await framesOf('dead-follower', { commands, isFreePlay: true });
  const step = frames.findLast(({ summary, index }) => summary?.isStep && summary.frame === index);
  return contentAt(defined(step));
}

test.each(
  LINK_FAULTS.flatMap((older) =>
    LINK_FAULTS.filter((each) => each !== older).map((newer) => ({ older, newer })),
  ),
)(
  'a disconnection of $newer.ends has its own rule card after one of $older.ends',
  async ({ older, newer }) => {
    const { rule } = await after(older.command, { type: 'advanceClock', ms: 300 }, newer.command);
    expect(rule?.verdict).toBe(newer.verdict);
  },
);

test('a disconnected follower names its link, and the rule card says what follows', async () => {
  const { rows, rule } = await after({ type: 'disconnect', node: 3, peer: 1 });
  expect(rows.map(({ status }) => status.text)).toEqual(['Leader', 'Follower', 'No link to 1']);
  expect(rule?.verdict).toBe('Broker 3 cannot fetch');
});

test.each([
  [3, 1],
  [1, 3],
])('a link that is cut only from %i to %i still works the other way', async (from, to) => {
  const { links } = await after({ type: 'setLink', from, to, state: 'cut' });
  expect(links.filter(({ state }) => state === 'cut')).toMatchObject([{ worksTowards: from }]);
});

test('in random runs, a step outlines the brokers that its verdict names, in the rule card’s colour', async () => {
  const runs = await randomRuns();
  const outlines = runs.flatMap(stepsIn).flatMap((frame) => {
    const { rows, rule } = contentAt(frame);
    const [, named] = /^(?:Remove|Add|Elect) broker (\d)(?: |$)/.exec(rule?.verdict ?? '') ?? [];
    const row = rows.find(({ broker }) => `${broker}` === named);
    return row === undefined ? [] : [row.outline === rule?.tone || row.outline === 'pending'];
  });
  expect(new Set(outlines)).toEqual(new Set([true]));
});

test('in random runs, every follower that the high watermark waits for has a bar', async () => {
  const runs = await randomRuns();
  const hasBar = runs.flatMap(stepsIn).flatMap((frame) => {
    const leader = contentAt(frame).rows.find(({ crown }) => crown === 'leader');
    const own = frame.view.brokers.find(({ brokerId }) => brokerId === leader?.broker);
    return (own?.internals?.maximalIsr ?? [])
      .filter(
        (broker) => broker !== leader?.broker && frame.view.partition.replicas.includes(broker),
      )
      .map((broker) => leader?.bars.some(({ follower }) => follower === broker));
  });
  expect(new Set(hasBar)).toEqual(new Set([true]));
});

test('a crashed follower keeps its bar until it has left the ISR, and then has a full session ring', async () => {
  const commands: Command[] = [
    { type: 'crash', node: 3 },
    { type: 'advanceClock', ms: 12_000 },
  ];
  const frames = await framesOf('dead-follower', { commands, isFreePlay: true });
  const crashed = contentAt(defined(frames.find(({ event }) => event.type === 'NodeChanged')));
  expect(crashed.rows[0]?.followers).toEqual([2, 3]);
  const removed = contentAt(defined(frames.find(({ rule }) => rule.verdict.kind === 'removes')));
  expect(removed.links.flatMap(({ broker, silence }) => (silence === 1 ? broker : []))).toEqual([
    3,
  ]);
  expect(contentAt(defined(frames.at(-1))).rows[0]?.followers).toEqual([2]);
});

test('a question hides a rule that is about something else', async () => {
  const frame = defined((await framesOf('dead-follower'))[0]);
  expect(contentAt({ ...frame, asked: 'highWatermark' }).rule?.verdict).toBe('?');
  expect(contentAt({ ...frame, asked: 'error' }).rule).toBeNull();
});

test('in random runs, a step about a rejection has that rejection on its rule card', async () => {
  const runs = await randomRuns();
  const rejections = runs
    .flatMap(stepsIn)
    .filter(({ summary }) => /^(Broker \d|The controller) rejects/.test(summary?.sentence ?? ''));
  expect(new Set(rejections.map(({ rule }) => rule.verdict.kind))).toEqual(new Set(['rejects']));
});

test('in random runs, the producer waits for the ISR only with records that a broker has', async () => {
  const runs = await randomRuns();
  const isStored = runs.flat().flatMap((frame) => {
    const values = frame.view.brokers.flatMap(({ log }) => log.records.map(({ value }) => value));
    return defined(contentAt(frame).producer)
      .lines.filter(({ text, selection }) => text === 'waiting for ISR' && selection === undefined)
      .map(({ chip }) => values.includes(chip.split(/[,–]/).at(-1) ?? ''));
  });
  expect(new Set(isStored)).toEqual(new Set([true]));
});

test('the producer’s card drops a rejection once the record has been sent again', async () => {
  const cards = stepsIn(await framesOf('leader-and-followers')).map(producerCard);
  const outcomes = cards.map(({ lines }) => lines.map(({ chip, text }) => `${chip} ${text}`));
  expect(outcomes.flat()).toContain('b rejected');
  expect(outcomes).toContainEqual(['b acknowledged']);
  expect(outcomes.at(-1)).toEqual(['c acknowledged']);
});

test('the producer’s card says that a waiting write has other acks than the producer', async () => {
  const commands: Command[] = [
    { type: 'configureProducer', client: 'app', config: { acks: '1' } },
    { type: 'pause', node: 3 },
    { type: 'produce', values: ['a'], acks: 'all' },
    { type: 'advanceClock', ms: 20 },
  ];
  const frames = await framesOf('leader-and-followers', { commands, isFreePlay: true });
  expect(producerCard(defined(frames.at(-1))).lines).toMatchObject([
    { text: 'waiting for ISR', error: expect.stringContaining('acks=all') as string },
  ]);
});

test('a record has failed on the producer’s card only while its last attempt has', async () => {
  const attempt = fc.record({
    values: fc.subarray(['a', 'b', 'c', 'd', 'e', 'f'], { minLength: 1, maxLength: 2 }),
    fate: fc.constantFrom('acknowledged', 'acknowledged', 'rejected', 'timed out'),
  });
  const wait = (ms: number): Command => ({ type: 'advanceClock', ms });
  await fc.assert(
    fc.property(fc.array(attempt, { minLength: 1, maxLength: 10 }), async (attempts) => {
      const commands = attempts.flatMap(({ values, fate }): Command[] => {
        const produce = { type: 'produce', values, acks: 'all' } as const;
        if (fate !== 'timed out')
          return [{ ...produce, broker: fate === 'rejected' ? 2 : 1 }, wait(20)];
        const late = [{ ...produce, timeoutMs: 10 }, wait(30)];
        return [{ type: 'pause', node: 3 }, ...late, { type: 'resume', node: 3 }, wait(20)];
      });
      const frames = await framesOf('leader-and-followers', { commands, isFreePlay: true });
      const fateOf = (value: string) =>
        attempts.findLast(({ values }) => values.includes(value))?.fate;
      const failed = producerCard(defined(frames.at(-1))).lines.filter(({ tone }) => tone !== 'ok');
      for (const { chip, text } of failed)
        for (const value of chip.split(/[,–]/))
          expect(fateOf(value), value).toBe(text === 'rejected' ? text : 'timed out');
      if (attempts.at(-1)?.fate !== 'acknowledged') expect(failed).not.toEqual([]);
    }),
    {
      numRuns: caseCount(15),
      // The retry is older than the other requests that the card lists.
      examples: [
        [
          [
            { values: ['a'], fate: 'timed out' },
            ...['a', 'b', 'c', 'd', 'e'].map((value) => ({
              values: [value],
              fate: 'acknowledged' as const,
            })),
          ],
        ],
      ],
    },
  );
});

test('the producer’s card never puts a loss under the acks of a later write', async () => {
  const cards = stepsIn(await framesOf('log-truncation')).map(producerCard);
  const withLoss = cards.filter(({ lines }) => lines.some(({ isLost }) => isLost));
  expect(withLoss.at(-1)?.subtitle).toBe('acks=1→all');
  for (const { subtitle } of withLoss) expect(subtitle).toMatch(/^acks=1/);
});
