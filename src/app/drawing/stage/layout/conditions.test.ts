import { expect, test } from 'vitest';
import { isRefresh } from '#engine/playback/implied-transition';
import { framesOf, momentAt, pictureOf, picturesIn } from './testing/pictures';

test.each(['isr-membership-conditions', 'acked-and-lost', 'fetch-error-blocks-replication'])(
  'each refresh in %s lights the lamps in turn, with the results of its rule',
  async (id) => {
    const frames = await framesOf(id);
    const refreshes = frames.filter(({ event }) => isRefresh(event));
    expect(refreshes).not.toEqual([]);
    for (const frame of refreshes) {
      const moment = momentAt(frames, (each) => each === frame);
      const lit = frame.transition.phases.flatMap(({ evaluated }, phase) =>
        evaluated === undefined
          ? []
          : [picturesIn({ ...moment, phase })(1).conditions.filter((each) => each.lit === 1)],
      );
      const { compared } = frame.event.why;
      expect(lit.map(({ length }) => (3 * length) / compared.length)).toEqual([0, 1, 2, 3, 3]);
      expect(lit.at(-1)?.map(({ state }) => state === 'met')).toEqual(
        compared.map(({ holds }) => holds),
      );
    }
  },
);

test.each([1, 2, 3])('the highlight sweeps across condition %i during its phase', async (count) => {
  const moment = momentAt(await framesOf('isr-membership-conditions'), ({ event }) =>
    isRefresh(event),
  );
  const phase = moment.frame.transition.phases.findIndex(({ evaluated }) => evaluated === count);
  const shares = [0, 0.25, 0.5, 0.75, 1].map(
    (share) => picturesIn({ ...moment, phase })(share).conditions[count - 1]?.lit,
  );
  expect(shares).toEqual([...new Set(shares)].sort());
});

test('under a question about the ISR, the lamps have their numbers and no result', async () => {
  const { conditions } = pictureOf(
    momentAt(await framesOf('isr-membership-conditions'), ({ isIsrAsked }) => isIsrAsked === true),
  );
  expect(conditions.map(({ state, texts }) => `${state} ${texts[1]?.text}`)).toEqual([
    'open lag 1 ≤ 1?',
    'open 0 s ≤ 10 s?',
    'open LEO 0 ≥ HW 0?',
  ]);
});

test('each waiting write shows the replicas that it captured', async () => {
  const { lanes } = pictureOf(
    momentAt(await framesOf('isr-captured-at-append'), ({ view }) => view.waiters.length === 2),
  );
  expect(lanes[0]?.details.map(({ text }) => text)).toEqual([
    'Captured for “a”: {1, 2, 3}',
    'Captured for “b”: {1, 2}',
  ]);
});

test('a follower that has caught up awaits a refresh, until that adds it', async () => {
  const frames = await framesOf('shrink-recover-fence');
  const added = frames.findIndex(
    ({ event }) => event.type === 'IsrChanged' && event.after.length > event.before.length,
  );
  const awaits = (at: number) =>
    pictureOf(momentAt(frames, ({ index }) => index === at)).labels.some(
      ({ testId }) => testId === 'awaits-refresh',
    );
  expect([added - 2, added - 1, added].map(awaits)).toEqual([false, true, false]);
});

test.each([
  ['refresh', 'Removed: too far behind'],
  ['promotion', 'Removed by the promotion'],
])('a removal by a %s names its cause', async (cause, words) => {
  const frames = await framesOf('shrink-recover-fence');
  const { labels } = pictureOf(
    momentAt(frames, ({ event }) => event.type === 'IsrChanged' && event.cause === cause),
  );
  expect(labels.map(({ lines }) => lines.map(({ text }) => text).join(' '))).toContain(words);
});

test('a former leader that is ahead of its successor has no negative lag', async () => {
  const { conditions } = pictureOf(
    momentAt(await framesOf('fence-a-stale-leader'), ({ view }) => view.partition.leader === 2),
  );
  expect(conditions[0]?.texts[1]?.text).toBe('lag 0 ≤ 10000');
});
