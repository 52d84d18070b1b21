import { describe, expect, it } from 'vitest';
import type { Highlight } from '#core/subject';
import type { Overview } from '#worker/protocol/index';
import { openScenario } from '#worker/testing/opened';
import { bandOf, type Period } from './bands';
import { hideFuture } from './hide-future';
import { frameScale } from './scale';
import { chapterOverview } from './testing/chapter';

function band(
  overview: Overview,
  broker: number,
  width = 2200,
  until = overview.frames,
): readonly Period[] {
  const scale = frameScale({ left: 0, width, frames: overview.frames });
  return bandOf(hideFuture(overview, until), broker, scale, { until: until });
}
const labels = (periods: readonly Period[]): unknown[] => periods.map(({ label }) => label);
const paused: Overview = {
  ...chapterOverview,
  pauses: [{ broker: 2, from: 2, to: 5, ms: 10_000 }],
};

describe('bandOf', () => {
  it('says what a broker is at every frame', () => {
    expect(band(chapterOverview, 2).map(({ from, to, label }) => [from, to, label])).toEqual([
      [0, 3, 'in ISR'],
      [3, 7, 'out of sync'],
      [7, 8, 'in ISR'],
      [8, 11, 'leader, epoch 1'],
    ]);
  });

  it('uses a shorter wording or none where there is little room, and keeps the description', () => {
    const narrow = band(chapterOverview, 2, 242);
    expect(labels(narrow)).toEqual(['in ISR', null, null, 'leader']);
    expect(narrow[1]?.description).toBe('Broker 2, from frame 3: out of sync');
  });

  it('shows how long a paused broker stays in the ISR', () => {
    expect(labels(band(paused, 2)).slice(1, 3)).toEqual(['paused, still in the ISR', 'paused']);
    expect(band(paused, 2)[2]?.description).toContain('paused for 10 s');
  });

  it('does not repeat a label in the next period', () => {
    expect(labels(band(paused, 2, 880)).slice(1, 3)).toEqual(['paused', null]);
  });

  it('ends at an unanswered question, without telling how long a pause will last', () => {
    expect(band(paused, 2, 2200, 4).at(-1)).toMatchObject({
      to: 4,
      description: 'Broker 2, from frame 3: paused',
    });
  });

  it('thins a follower that keeps leaving the ISR in 100,000 frames, but keeps a short crash', () => {
    const isrBands = Array.from({ length: 500 }, (_, at) => ({
      broker: 2,
      from: at * 100,
      to: at * 100 + 50,
    }));
    const crashes = [{ broker: 2, from: 20_060, to: 20_090 }];
    const long = { ...chapterOverview, frames: 100_000, leaderBands: [], isrBands, crashes };
    const periods = band(long, 2, 1100);
    expect(periods.length).toBeLessThan(100);
    expect(periods.filter(({ state }) => state === 'crashed')).toMatchObject([{ from: 20_060 }]);
    expect(periods.at(-1)).toMatchObject({ from: 49_950, to: 100_000, label: 'out of sync' });
  });

  it('tells a clean shutdown from a crash', async () => {
    const { tab, frames } = await openScenario('rolling-restart');
    const { overview } = await tab.ask({ type: 'overview', columns: frames });
    const states = band(overview, 1).map(({ state }) => state);
    expect(states).toContain('stopped');
    expect(states).not.toContain('crashed');
  });

  it.each([
    ['leader-crash', ['leader', 'crashed', 'out-of-sync', 'in-sync']],
    ['frozen-leader', ['leader', 'paused', 'deposed', 'out-of-sync', 'in-sync']],
  ])('follows the first leader of %s', async (scenario, states) => {
    const { tab, frames } = await openScenario(scenario);
    const { overview } = await tab.ask({ type: 'overview', columns: frames });
    expect([...new Set(band(overview, 1).map(({ state }) => state))]).toEqual(states);
  });
});

it('a band uses no term that the lesson has not introduced', () => {
  const { frames, brokers } = chapterOverview;
  const scale = frameScale({ left: 0, width: 2_000, frames });
  const wordsWithout = (...withheld: Highlight[]) =>
    brokers
      .flatMap((broker) => bandOf(chapterOverview, broker, scale, { until: frames, withheld }))
      .map(({ label }) => label)
      .join();
  expect(wordsWithout()).toMatch(/epoch 0.*in ISR/);
  expect(wordsWithout('isr', 'leaderEpoch')).toMatch(/^(leader|follower|,)+$/);
});
