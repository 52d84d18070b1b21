import type { TrackHandle } from '../../engine/track-handle';
import { stepOfLabel } from '../../lessons/check';
import { trackGoal } from '../../lessons/goal';
import { localizeConclusion } from '../../lessons/localize';
import type { Scenario } from '../../lessons/scenario';
import { solvedFrames } from './exercises';
import { sharedSteps } from './lesson';
import type { ConclusionInfo } from '../protocol/runs';

/**
 * The takeaway and the challenge of a lesson or one of its branches. Null for other runs, and for a branch that left
 * the lesson before the challenge starts.
 */
export function conclusionOf(scenario: Scenario | null, track: TrackHandle): ConclusionInfo | null {
  if (scenario?.conclusion === undefined) return null;
  const { id, modelId, conclusion, steps } = scenario;
  const { from, goal, waitMs } = conclusion.challenge;
  const startStep = from === undefined ? steps.length : stepOfLabel(scenario)(from);
  if (startStep === undefined || sharedSteps(scenario, track) < startStep) return null;
  const startsAt = track.lastFrameOf(startStep);
  const solved = solvedFrames([{ id, modelId, solvedBy: trackGoal(goal) }], track, startsAt + 1);
  return {
    ...localizeConclusion(id, conclusion),
    related: conclusion.related,
    waitMs,
    startsAt,
    solvedAt: solved.get(id) ?? null,
  };
}
