/** All that a debrief says about an outcome after its headline. */
import { timeOf } from '#engine/frame-at-time';
import type { TrackHandle } from '#engine/track-handle';
import { roundedDuration } from '#i18n/words';
import t from '#texts/debrief-outcomes';
import type { Account } from '../protocol';
import { FAULTS_TRIED_MAX, type Verdict } from './causes';
import { mechanismOf } from './mechanism';
import { recoveryText, type Recovery } from './recovery';
import { type Step } from './step';
import { faultStep, linesOf } from './story';

export function accountOf(
  run: TrackHandle,
  verdict: Verdict,
  { steps, recovery }: { steps: readonly Step[]; recovery: Recovery | null },
): Account {
  return {
    mechanism: mechanismOf(run, verdict.outcome) ?? directCauseOf(run, verdict),
    lines: linesOf(run, steps),
    notes: notesOf(run, verdict),
    recovery: recovery === null ? null : recoveryText(run, verdict.outcome, recovery),
  };
}

function directCauseOf(run: TrackHandle, { causes }: Verdict): string | null {
  const cause = causes.at(-1);
  return cause === undefined ? null : faultStep(run, cause.fault, 'cause').text;
}

/** Notes on the limits of the search for causes: which faults were not tried, and why no cause is named. */
function notesOf(run: TrackHandle, verdict: Verdict): readonly string[] {
  const { causes, counts, messageMs } = verdict;
  const { all, combined: tried } = counts;
  const notes = [
    ...(messageMs === null ? [] : [t().cannotVary(roundedDuration(messageMs - timeOf(run, 0)))]),
    ...(all > tried && tried === FAULTS_TRIED_MAX ? [t().triedOnly(tried, all)] : []),
  ];
  if (causes.length > 0) return notes;
  if (notes.length === 0) return [tried === 0 ? t().noFault : t().noneOfTheFaults];
  return tried === 0 ? notes : [...notes, t().noneOfThose];
}
