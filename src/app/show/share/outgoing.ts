import type { Failure } from '#analysis/reports/index';
import type { CueSubject } from '../cues/document.svelte';
import type { Session } from '../../run/session.svelte';
import { RejectedRequest } from '../../run/simulator';
import { editing } from '../../write/editor/editing.svelte';

/** Why something cannot be shared or exported. */
export type Unsendable = Pick<Failure, 'reason'> & Required<Pick<Failure, 'mistake'>>;

/** Stores what has just been typed, and then finds the error in a lesson's text that keeps a subject in the browser. Null if there is none. The subject is asked for afterwards, because a changed text has another run. */
export async function whyUnsendable(
  session: Session,
  subjectOf: () => CueSubject,
): Promise<Unsendable | null> {
  const unsaved = await editing.editor?.settle();
  if (unsaved) return unsaved;
  try {
    await session.request({ type: 'checkOutgoing', ids: idsOf(subjectOf()) });
  } catch (error) {
    if (!(error instanceof RejectedRequest)) throw error;
    // Whoever opens the subject reports any other failure.
    const { reason, mistake } = error.failure;
    if (mistake !== undefined) return { reason, mistake };
  }
  return null;
}

function idsOf(subject: CueSubject): readonly string[] {
  if (!('comparison' in subject)) return ['runId' in subject ? subject.runId : subject.scenarioId];
  const { comparison } = subject;
  return [
    ...('run' in comparison ? [comparison.run] : []),
    ...('other' in comparison ? [comparison.other] : []),
  ];
}
