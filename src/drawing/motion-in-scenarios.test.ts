// Every duration in this file is playing time that the mapping computes. Nothing is measured with a clock.
import { memoize } from 'es-toolkit';
import { describe, expect, test } from 'vitest';
import type { Flight } from '#sim/core/flight';
import { defined } from '#sim/core/testing/defined';
import { scenarios } from '#content/catalogue';
import type { FrameData } from '#analysis/reports/index';
import { motionOf, shownFrame } from './motion';
import { framesOf } from './stage/testing/frames';
import { phasesOf } from './testing/phases';

function everyScenario() {
  return Promise.all(scenarios.map(async ({ id }) => ({ id, frames: await framesOf(id) })));
}

/** What the stage slides when it changes: the ISR, the high watermarks and the bars. A crash simply appears. */
function slidingParts({ view }: FrameData): string {
  const brokers = view.brokers.map(({ highWatermark, internals, log }) => [
    highWatermark,
    internals?.followers.map(({ logEndOffset }) => logEndOffset) ?? log.endOffset,
  ]);
  return JSON.stringify([view.partition.isr, brokers]);
}

function placesOf(flights: readonly Flight[]): string {
  return flights
    .map(({ key, state, progress, check }) => JSON.stringify([key, state, progress, check]))
    .sort()
    .join();
}

/** A run's playing time, and the parts of it in which something moves, or else the stage shows a countdown. */
const playingTimeOf = memoize((frames: readonly FrameData[]) => {
  const time = { total: 0, moving: 0, counting: 0 };
  for (const [index, frame] of frames.entries()) {
    const before = frames[index - 1];
    if (before === undefined) continue;
    const slides =
      frame.event.type === 'LogTruncated' || slidingParts(before) !== slidingParts(frame);
    let former = before.transition.flights;
    for (const { kind, flights, durationMs, evaluated = 0 } of frame.transition.phases) {
      const sweepsCondition = kind === 'handle' && evaluated > 0;
      if (kind === 'countdown') time.counting += durationMs;
      else if (
        placesOf(flights) !== placesOf(former) ||
        (slides && kind === 'change') ||
        sweepsCondition
      )
        time.moving += durationMs;
      time.total += durationMs;
      former = flights;
    }
  }
  return time;
});

describe('in every scenario', () => {
  /** The ids of the scenarios, with whatever `check` finds wrong in them. */
  async function faultsOf(check: (frames: readonly FrameData[]) => readonly string[]) {
    const all = await everyScenario();
    return all.flatMap(({ id, frames }) => check(frames).map((fault) => `${id}: ${fault}`));
  }

  test('something moves or counts down for at least 70 % of the playing time', async () => {
    const faults = await faultsOf((frames) => {
      const { total, moving, counting } = playingTimeOf(frames);
      return moving + counting >= 0.7 * total ? [] : [String((moving + counting) / total)];
    });
    expect(faults).toEqual([]);
  });

  test('over all of them, that holds without the countdowns', async () => {
    const times = (await everyScenario()).map(({ frames }) => playingTimeOf(frames));
    const sum = (key: 'total' | 'moving'): number => times.reduce((ms, one) => ms + one[key], 0);
    expect(sum('moving') / sum('total')).toBeGreaterThan(0.7);
  });

  test('a rejection that arrives has been on screen for at least 1.5 s', async () => {
    const faults = await faultsOf((frames) => {
      const shownMs = new Map<string, number>();
      const found: string[] = [];
      let former: readonly Flight[] = [];
      for (const { index, transition } of frames)
        for (const { flights, durationMs } of transition.phases) {
          const rejected = flights.filter(({ check }) => typeof check?.error === 'string');
          for (const { key } of rejected) shownMs.set(key, (shownMs.get(key) ?? 0) + durationMs);
          for (const { key, progress } of former) {
            if (rejected.some((flight) => flight.key === key)) continue;
            if (progress === 1 && defined(shownMs.get(key)) < 1_500)
              found.push(`${key} at frame ${index}`);
            shownMs.delete(key);
          }
          former = rejected;
        }
      return found;
    });
    expect(faults).toEqual([]);
  });

  test('the clock runs from frame to frame without a jump, and the state changes last', async () => {
    const faults = await faultsOf((frames) =>
      frames.slice(1).flatMap((frame, before) => {
        const motions = [0, 0.1, 0.3, 0.5, 0.7, 0.9, 0.999, 1].map((progress) => {
          const moment = { before: defined(frames[before]), frame, progress };
          return {
            ...motionOf(moment),
            change: Number(progress > 0 && shownFrame(moment) === frame),
          };
        });
        const isSound =
          motions[0]?.nowMs === frames[before]?.view.nowMs &&
          motions.at(-1)?.change === 1 &&
          motions.every(
            ({ nowMs, change }, place) =>
              nowMs >= (motions[place - 1]?.nowMs ?? 0) &&
              change >= (motions[place - 1]?.change ?? 0) &&
              (change === 0 || nowMs === frame.view.nowMs),
          );
        return isSound ? [] : [`frame ${frame.index}`];
      }),
    );
    expect(faults).toEqual([]);
  });

  test('a message is drawn once, and the last phase leaves it where the frame has it', async () => {
    const faults = await faultsOf((frames) =>
      frames.slice(1).flatMap(({ index, transition: { phases, flights } }) => {
        const isDoubled = phases.some((phase) => {
          const ids = phase.flights.map(({ key, message: { id } }) => (id < 0 ? key : id));
          return new Set(ids).size < ids.length;
        });
        const jumps = placesOf(defined(phases.at(-1)).flights) !== placesOf(flights);
        return isDoubled || jumps ? [`frame ${index}`] : [];
      }),
    );
    expect(faults).toEqual([]);
  });

  test('a fetch that reports a new offset is seen to arrive', async () => {
    const faults = await faultsOf((frames) => {
      const played = phasesOf(frames);
      let phasesSoFar = 0;
      return frames.flatMap(({ index, event, transition }) => {
        phasesSoFar += transition.phases.length;
        if (event.type !== 'FollowerProgressed') return [];
        const isSeen = played
          .slice(0, phasesSoFar)
          .flatMap(({ travelling }) => travelling)
          .some(({ message, progress }) => {
            const part = message.parts?.find(({ partition }) => partition === event.partition);
            const { summary } = part ?? message;
            return (
              summary.says === 'fetchFrom' &&
              summary.offset === event.to &&
              message.from === event.follower &&
              progress === 1
            );
          });
        return isSeen ? [] : [`frame ${index}`];
      });
    });
    expect(faults).toEqual([]);
  });
});
