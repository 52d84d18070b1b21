import { InputError, LimitError } from '#base/input/input-error';
import { ModelNotLoaded } from '#sim/models/load';
import rejections from '#texts/rejections';
import { translated } from '#base/i18n/texts';
import type { Failure } from '../reports/index';

type RejectionTexts = ReturnType<typeof rejections>;

/** A request that cannot be carried out. Simulation catches it and responds with `failed`. */
export class Rejection extends Error {
  constructor(
    readonly of: Pick<
      Failure,
      'kind' | 'field' | 'needsReload' | 'isRunClosed' | 'unopenedRunId' | 'mistake'
    >,
    readonly describe: (t: RejectionTexts) => Pick<Failure, 'reason' | 'advice' | 'sentence'>,
  ) {
    super(`${of.kind} ${of.field ?? ''}`);
    this.name = 'Rejection';
  }
}

/** The Rejection for an invalid value in a request's `field`. */
export function wrongInput(field: string, reason: (t: RejectionTexts) => string): Rejection {
  return new Rejection({ kind: 'input', field }, (t) => ({
    reason: reason(t),
    advice: t.correctTheField,
  }));
}

/** The Rejection for an unknown scenario or run. */
export function notFound(what: 'scenario' | 'run', id: string): Rejection {
  return new Rejection({ kind: 'not-found', field: what }, (t) => ({
    reason: t.noSuch(what, id),
    advice: t.chooseFromTheList,
  }));
}

/** The Rejection for deleting a run that must stay. */
export function notDeleted(why: 'openNow' | 'ofAScenario'): Rejection {
  return new Rejection({ kind: 'input', field: null }, (t) => ({ reason: t[why], advice: '' }));
}

/** The Rejection for an undo or a redo without a command, or for live play on a run that cannot be continued. */
export function nothingTo(
  what: 'nothingToTakeBack' | 'nothingToGiveAgain' | 'cannotRunLive',
  advice: 'nothingGivenByHand' | 'nothingTakenBack' | 'scenarioNeverChanges' | 'branchFirst',
): Rejection {
  return new Rejection({ kind: 'not-found', field: null }, (t) => ({
    reason: t[what],
    advice: t[advice],
  }));
}

/** The Rejection for a change to a run that another tab writes. */
export function lockedByAnotherTab(title: string): Rejection {
  return new Rejection({ kind: 'reader', field: null }, (t) => ({
    reason: t.openElsewhere(title),
    advice: t.useOtherTab,
  }));
}

/** The Rejection for a read or write that the browser failed to do. The stored data is unchanged. */
export function storageFailed(error: unknown): Rejection {
  const reason = error instanceof Error && error.message !== '' ? error.message : nameOf(error);
  return new Rejection({ kind: 'storage', field: null }, (t) => ({
    reason: t.storageFailed(reason),
    advice: t.storedUnchanged,
  }));
}

function nameOf(error: unknown): string {
  return error instanceof Error ? error.name : String(error);
}

/** The failure to show for an error. Anything but a Rejection or an InputError is a bug. */
export function failureOf(error: unknown): Failure {
  const t = rejections();
  if (error instanceof Rejection) return { ...error.of, ...error.describe(t) };
  if (error instanceof ModelNotLoaded) return failureOf(chunkNotLoaded());
  if (error instanceof LimitError) {
    const sentence = t.limitReached(error.reason);
    return { kind: 'limit', field: error.field, reason: sentence, sentence, advice: '' };
  }
  if (error instanceof InputError) {
    const { field, reason } = error;
    return { kind: 'input', field, reason, advice: t.correctTheField };
  }
  const reason = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  return { kind: 'bug', field: null, reason, advice: t.internalError };
}

/**
 * Waits for a dynamic import and its translations. A chunk that fails to load is no bug, so it becomes a Rejection that offers
 * a reload.
 */
export async function loaded<Part>(chunk: Promise<Part>): Promise<Part> {
  try {
    return await translated(chunk);
  } catch {
    throw chunkNotLoaded();
  }
}

function chunkNotLoaded(): Rejection {
  return new Rejection({ kind: 'not-found', field: null, needsReload: true }, (t) => ({
    reason: t.partNotLoaded,
    advice: t.reloadForChunk,
  }));
}

/** The Rejection for a run that another tab has extended or deleted, which can happen only without Web Locks. */
export function changedByAnotherTab(title: string): Rejection {
  return new Rejection({ kind: 'reader', field: null }, (t) => ({
    reason: t.changedElsewhere(title),
    advice: t.reloadToSeeChanges,
  }));
}
