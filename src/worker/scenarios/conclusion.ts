import type { FrameIndex } from '../../core/ids';
import type { TrackHandle } from '../../engine/track-handle';
import { stepOfLabel } from '../../lessons/check';
import { risenCount, trackGoal } from '../../lessons/goal';
import { localizeConclusion } from '../../lessons/localize';
import type { LessonFrame } from '../../lessons/lesson-frame';
import type { Milestone, Scenario } from '../../lessons/scenario';
import { solvedFrames } from './exercises';
import { sharedSteps } from './lesson';
import { releasedGoalOf } from './released-goals';
import { challengeVerdict as t } from '../messages/challenge-verdict';
import type { ConclusionInfo } from '../protocol';

interface Progress {
  readonly startsAt: FrameIndex;
  /** How many milestones of the goal the run has reached. */
  readonly reached: number;
  readonly solvedAt: FrameIndex | null;
  /** The frame at which a count that the challenge avoids rose. Nothing after it counts. */
  readonly failedAt: FrameIndex | null;
  /** Whether it is a stored solution of the challenge that an earlier release had here. */
  readonly solvedReleased?: boolean;
}

/** How far a run has got in a lesson's challenge. Null without one, and for a branch that left the lesson before it. */
export function progressOf(scenario: Scenario | null, track: TrackHandle): Progress | null {
  if (scenario?.conclusion === undefined) return null;
  const { id, modelId, conclusion, steps } = scenario;
  const { from, goal, avoid = [] } = conclusion.challenge;
  const startStep = from === undefined ? steps.length : stepOfLabel(scenario)(from);
  const shared = sharedSteps(scenario, track);
  if (startStep === undefined || shared < startStep) return null;
  const startsAt = track.lastFrameOf(startStep);
  const follow = (milestones: readonly Milestone[]) => {
    const count = trackGoal(milestones);
    let reached = 0;
    let failedAt: FrameIndex | null = null;
    const solvedBy = (frame: LessonFrame): boolean => {
      failedAt ??= risenCount(avoid, frame) === undefined ? null : frame.index;
      return failedAt === null && (reached = count(frame)) === milestones.length;
    };
    const solvedAt = solvedFrames([{ id, modelId, solvedBy }], track, startsAt + 1).get(id) ?? null;
    return { startsAt, reached, solvedAt, failedAt };
  };
  const released = releasedGoalOf(id, track.commands.slice(shared));
  const solvedAt = released === null ? null : follow(released).solvedAt;
  return solvedAt === null
    ? follow(goal)
    : { startsAt, reached: goal.length, solvedAt, failedAt: null, solvedReleased: true };
}

/** The takeaway and the challenge of a lesson or one of its branches, wherever {@link progressOf} knows one. */
export function conclusionOf(scenario: Scenario | null, track: TrackHandle): ConclusionInfo | null {
  const progress = progressOf(scenario, track);
  if (scenario?.conclusion === undefined || progress === null) return null;
  const { id, conclusion } = scenario;
  return {
    ...localizeConclusion(id, conclusion),
    ...(progress.solvedReleased === true && { success: t().solvedReleased }),
    related: conclusion.related,
    waitMs: conclusion.challenge.waitMs,
    startsAt: progress.startsAt,
    solvedAt: progress.solvedAt,
  };
}
