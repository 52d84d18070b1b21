/** What a question on a talk's slide is about. The run behind a slide is the next one, which nobody has seen yet. */
import { Moments } from '#app/run/moments';
import type { Session } from '#app/run/session.svelte.ts';
import type { FrameIndex } from '#core/ids';
import { TRY_LABEL } from '#input/try-position';
import { choiceOf, decisionOf, isStep, type PlaylistPosition } from '#lessons/playlist';
import type { FrameData, RunInfo } from '#worker/protocol/index';
import type { Lookahead, StepReference } from './lookahead';

export interface SeenStep extends StepReference {
  readonly choice: string | null;
}

export interface WhatIfSubject {
  readonly run: RunInfo;
  /** Where a fault is added: at the lesson's first step, so that it inherits no fault that the slide hides. */
  readonly frame: FrameData;
  /** How far the audience has seen the lesson, which a setting replays. */
  readonly seen: FrameIndex;
}

/**
 * The last step before a slide, or every consequence if that step is one, because a talk does not record which choice
 * it keeps. Empty if the item is no slide, or no step comes before it.
 */
export function stepsBeforeSlide({
  playlist: { items },
  item,
}: PlaylistPosition): readonly SeenStep[] {
  const last = items.slice(0, item + 1).findLastIndex(isStep);
  if (last === -1 || last === item) return [];
  const decision = decisionOf(items, last);
  const first = decision === null ? last : decision.at + 1;
  return items
    .slice(first, last + 1)
    .filter(isStep)
    .map((step, at) => ({ ...step, choice: choiceOf(items, first + at) }));
}

/** A Try it stands for its whole lesson. Rejects if the lesson cannot be opened. */
export async function subjectOf(
  { scenarioId, beat }: StepReference,
  lookahead: Lookahead,
  session: Session,
): Promise<WhatIfSubject> {
  const run = await lookahead.runOf({ scenarioId, beat: beat === TRY_LABEL ? '' : beat });
  const { frame } = await new Moments(session, run.runId).at(run.steps[0]?.frame ?? 0);
  const seen = run.steps.find(({ label }) => label === beat)?.frame ?? run.frames - 1;
  return { run, frame, seen };
}
