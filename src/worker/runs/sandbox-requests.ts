import type { Experiment } from '../../core/experiment';
import type { FrameIndex } from '../../core/ids';
import type { ScoreCount } from '../../core/scoreboard';
import { experimentCommands } from '../../engine/experiments';
import { forkAt } from '../../engine/fork';
import { framesBehind } from '../../engine/score-frames';
import type { TrackHandle } from '../../engine/track-handle';
import { frameSentence } from '../frames/frame-data';
import type { ActiveRun } from './open-run';
import { checkFrame } from '../validation/check-frame';
import { Rejection } from '../validation/rejection';
import type { RunContext } from './run-context';
import { Cancelled } from '../tasks/long-task';
import { LimitError } from '../../core/model';

/** The requests of the sandbox's experiments and scoreboard. */

const MOMENTS_MAX = 30;

/** Gives the commands of an experiment after frame `after`, and leaves the playhead there. */
export async function runExperiment(
  { loader, runs }: RunContext,
  { runId, after, experiment }: { runId: string; after: FrameIndex; experiment: Experiment },
): Promise<ActiveRun> {
  const source = runs.get(runId);
  const { track } = source.open;
  const fork = forkAt(track, checkFrame(track, after, 'after'));
  const [first, ...rest] = experimentCommands(fork.track, fork.step, experiment) ?? [];
  if (first === undefined) {
    throw new Rejection({ kind: 'not-found', field: null }, (t) => ({
      reason: t.experimentNotPossible,
      advice: t.repairCluster,
    }));
  }
  const active = await loader.perform(source, first, after);
  try {
    for (const command of rest) await runs.extend(active, command);
  } catch (error) {
    // The commands so far are stored, so the page has to show them.
    if (!(error instanceof Cancelled || error instanceof LimitError)) throw error;
  }
  active.open.playhead = after;
  return active;
}

/** The newest frames, up to and including `upTo`, at which a count of the scoreboard rose. Oldest first. */
export function scoreMoments(
  track: TrackHandle,
  { count, upTo }: { count: ScoreCount; upTo: FrameIndex },
) {
  const range = { upTo: checkFrame(track, upTo, 'upTo'), limit: MOMENTS_MAX + 1 };
  const frames = framesBehind(track.rows.scoreChanges, count, range);
  return {
    type: 'scoreMoments',
    moments: frames.slice(-MOMENTS_MAX).map((index) => frameSentence(track, track.frame(index))),
    hasEarlier: frames.length > MOMENTS_MAX,
  } as const;
}
