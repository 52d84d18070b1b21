// The story of random runs, compared with their frames. statements.test.ts checks that what it says is true.
import { describe, expect, test } from 'vitest';
import { slice } from '#sim/core/vector';
import type { Frame } from '#sim/engine/frame';
import { endLiveAt, playLive } from '#sim/engine/live';
import { eachPartition } from '#sim/engine/partitions/each-partition';
import type { Statement } from '#sim/engine/story/statement';
import { stepsIn } from '#sim/engine/story/step';
import { statementsOf } from '#sim/engine/story/step-statements';
import type { TrackHandle } from '#sim/engine/track-handle';
import { seeds } from '#testing/random-cases';
import { messOf } from '#analysis/debrief/testing/mess';
import { storyOf } from './story';
import { played, RUNS } from './testing/runs';

/** Something that a frame's step must say: in detail, or in a summary of several partitions that has one of `kinds`. */
interface Demand {
  readonly kinds: readonly string[];
  readonly isMetBy: (statement: Statement) => boolean;
}

function demandsOf({ index, event, before, after }: Frame): readonly Demand[] {
  const [was, is] = [before.view.partition, after.view.partition];
  const isOwn = ({ type, frame }: Statement, ...types: Statement['type'][]) =>
    frame === index && (type === 'event' || types.includes(type));
  const demands: Demand[] = [];
  if (was.leader !== is.leader || event.type === 'LeaderElected')
    demands.push({
      kinds: [is.leader === null ? 'leaderless' : 'election'],
      isMetBy: (one) => isOwn(one, 'elected', 'leaderless'),
    });
  if (was.isr.join() !== is.isr.join())
    demands.push({
      kinds: ['shrink', 'expand', 'election', 'leaderless'],
      isMetBy: (one) =>
        isOwn(one, 'isrChanged') || one.type === 'isr' || one.type === 'belowMinIsr',
    });
  if (event.type === 'LogTruncated')
    demands.push({ kinds: ['truncation'], isMetBy: (one) => isOwn(one, 'truncated') });
  const harms = slice(after.history.harms.ended, before.history.harms.ended.size);
  if (harms.some(({ kind }) => kind === 'lost'))
    demands.push({ kinds: ['loss'], isMetBy: ({ type }) => type === 'lost' });
  if ('error' in event && event.error === 'FENCED_LEADER_EPOCH')
    demands.push({
      kinds: ['same'],
      isMetBy: (one) =>
        one.type === 'fenced' ||
        (one.type === 'event' && 'error' in one.event && one.event.error === event.error),
    });
  return demands;
}

function checkCoverage(run: TrackHandle): number {
  const steps = stepsIn(run.story);
  steps.forEach(({ from, to }, at) => {
    expect(from).toBeGreaterThan(steps[at - 1]?.to ?? -1);
    expect(to).toBeGreaterThanOrEqual(from);
  });
  let count = 0;
  for (const [partition, track] of eachPartition(run).entries()) {
    for (const frame of track.frames({ from: run.lastFrameOf(0) + 1, to: run.frameCount })) {
      for (const { kinds, isMetBy } of demandsOf(frame)) {
        count += 1;
        const step = steps.find(({ from, to }) => from <= frame.index && frame.index <= to);
        const isTold = (step ? statementsOf(run, step) : []).some((one) =>
          one.type === 'elsewhere'
            ? kinds.includes(one.kind) && one.partitions.includes(partition)
            : (one.partition ?? partition) === partition && isMetBy(one),
        );
        expect(isTold, `${kinds[0]} in frame ${frame.index}, ${frame.event.type}`).toBe(true);
      }
    }
  }
  return count;
}

/** All steps of a shorter run but its newest are those of the whole run. */
const closedStepsOf = (shorter: TrackHandle) => storyOf(shorter).slice(0, -1);

describe.each(Object.entries(RUNS))('in random runs with %s', (_, runOf) => {
  test.each(seeds(2))(
    'each ISR change, election, truncation, loss and fenced request lies in one step that names it, and every prefix has the same closed steps: seed %i',
    async (seed) => {
      const run = await runOf(seed);
      const growing = played({ ...run, commands: [] });
      const prefixes = run.commands.map((command) => {
        growing.perform(command);
        return closedStepsOf(growing);
      });
      const whole = played(run);
      checkCoverage(whole);
      const steps = storyOf(whole);
      for (const closed of prefixes) expect(closed).toEqual(steps.slice(0, closed.length));
    },
  );

  test('some run has a change that its story must name', async () => {
    let count = 0;
    for (let seed = 1; seed <= 10 && count === 0; seed += 1)
      count = checkCoverage(played(await runOf(seed)));
    expect(count).toBeGreaterThan(0);
  });
});

test('live play has the same closed steps wherever it is trimmed, and after it has gone on', () => {
  for (const seed of seeds(1)) {
    const { config, faults } = messOf(seed);
    const run = { modelId: 'kafka', config, commands: faults.map(({ command }) => command) };
    const [once, trimmed] = [played(run), played(run)];
    const startMs = once.end.view.nowMs;
    const until = (ms: number) => ({ nowMs: startMs + ms, frames: Infinity });
    playLive(once, until(50_000));
    const steps = storyOf(once);
    for (let ms = 3_000; ms < 50_000; ms += 3_700) {
      playLive(trimmed, until(ms + 2_500));
      endLiveAt(trimmed, { nowMs: startMs + ms });
      const closed = closedStepsOf(trimmed);
      expect(closed).toEqual(steps.slice(0, closed.length));
    }
    playLive(trimmed, until(50_000));
    expect(storyOf(trimmed)).toEqual(steps);
  }
});
