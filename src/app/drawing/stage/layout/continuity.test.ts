// Plays runs through the layout. Nothing may jump between neighbouring positions, and no whole frame may have covered text.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { INTERNALS } from '#core/internals';
import { anyWalk, anyZoneWalk, walk } from '#models/kafka/testing/walk';
import { anyRun } from '#models/minikafka/testing/arbitrary';
import { defined } from '#core/testing/defined';
import { IS_FULL, sampled, sampleSize } from '#testing/sweep';
import type { FrameData } from '#worker/protocol/index';
import { phoneStageHeight } from './layout';
import { jumpsBetween, objectsIn, type Objects } from './testing/jumps';
import {
  DESKTOP,
  framesOf,
  framesOfRun,
  momentAt,
  pictureOf,
  stageOf,
  type Size,
} from './testing/pictures';
import { problemsOf } from './testing/problems';

/** Across the end of a phase, nothing at all may change. */
const AT_ONCE = { distance: 0.5, fade: 0.02 };
/** Within a phase, words change half-way, which is also where things are fastest. This is the most for one paint at 60 Hz. */
const IN_A_PAINT = { distance: 120, fade: 1 };
const PAINT_MS = 1_000 / 60;
const FRAMES_MAX = IS_FULL ? 200 : 70;

function sizeFor(turn: number, [first]: readonly FrameData[]): Size {
  const sizes = [
    DESKTOP,
    { width: 390, height: phoneStageHeight(defined(first).view.brokers.length), phone: true },
    { width: 1280, height: 520, scale: 20 / 14 },
    { ...DESKTOP, internals: INTERNALS },
  ];
  return defined(sizes[turn % sizes.length]);
}

function faultsIn(frames: readonly FrameData[], turn: number): readonly string[] {
  const size = sizeFor(turn, frames);
  const stage = stageOf(size);
  const isStepping = turn % 3 === 2;
  let last: Objects | undefined;
  return frames.slice(0, FRAMES_MAX).flatMap((frame) => {
    const {
      index,
      transition: { phases },
      passage,
    } = frame;
    const before = frames[index - 1] ?? null;
    const faults: string[] = [];
    const reach = (objects: Objects) =>
      faults.push(...jumpsBetween(last ?? objects, objects, AT_ONCE));
    phases.forEach(({ durationMs }, phase) => {
      const pictureAt = stage({ before, frame, phase }, isStepping);
      const at = (share: number) => objectsIn(pictureAt(Math.min(1 - 1e-6, Math.max(1e-6, share))));
      reach(at(0));
      const half = PAINT_MS / durationMs / 2;
      faults.push(...jumpsBetween(at(0.46 - half), at(0.46 + half), IN_A_PAINT));
      faults.push(...jumpsBetween(at(0.46 - 1e-5), at(0.46 + 1e-5), AT_ONCE));
      last = at(1);
    });
    const still = stage({ before, frame, phase: phases.length })(1);
    // Playback passes the other frames without showing them at rest.
    if (isStepping || index === 0 || passage?.to.index === index) {
      const objects = objectsIn(still);
      reach(objects);
      last = objects;
    }
    return [...faults, ...problemsOf(still)].map((fault) => `frame ${index}: ${fault}`);
  });
}

describe('nothing jumps, and nothing covers text on a whole frame', async () => {
  const cases = scenarios.map(({ id }, turn) => ({ id, turn }));

  test.each(sampled(cases, 11, 6))('in $id', async ({ id, turn }) => {
    expect(faultsIn(await framesOf(id, { partition: 0 }), turn)).toEqual([]);
  });

  test.each(sampled([0, 1, 2], 3, 2))(
    'with six brokers and two leaders, at size %i',
    async (turn) => {
      const frames = await framesOf('deposed-leader-is-fenced', {
        brokers: [1, 2, 3, 4, 5, 6],
        isFreePlay: true,
      });
      expect(faultsIn(frames, turn)).toEqual([]);
    },
  );

  const walks = await fc.sample(fc.oneof(anyWalk(12), anyZoneWalk(12)), {
    seed: 89,
    numRuns: sampleSize(32),
  });
  test.each([...walks.entries()])('in generated Kafka run %i', async (turn, { config, wishes }) => {
    expect(
      faultsIn(await framesOfRun('kafka', config, walk(config, wishes).commands), turn),
    ).toEqual([]);
  });

  const runs = await fc.sample(anyRun(25), { seed: 89, numRuns: sampleSize(24) });
  test.each([...runs.entries()])(
    'in generated MiniKafka run %i',
    async (turn, { config, commands }) => {
      expect(faultsIn(await framesOfRun('minikafka', config, commands), turn)).toEqual([]);
    },
  );
});

test('the check notices what a cut from one frame to the next would do', async () => {
  const frames = await framesOf('follower-leaves-the-isr');
  const cutTo = (type: string) => {
    const moment = momentAt(frames, ({ event }) => event.type === type);
    return jumpsBetween(
      objectsIn(pictureOf({ ...moment, progress: 0 })),
      objectsIn(pictureOf(moment)),
      AT_ONCE,
    ).join('\n');
  };
  expect(cutTo('PartitionChanged')).toMatch(/enclosure jumps/);
  expect(cutTo('PartitionChanged')).toMatch(/requests\[AlterPartition.* jumps/);
  expect(cutTo('FollowerFetched')).toMatch(/fetches\[Fetch 3 1 \] jumps/);
  expect(cutTo('FollowerFetched')).toMatch(/cells.* appears or vanishes/);
});
