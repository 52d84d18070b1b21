import { markNames } from './messages/mark-names';

/** How the timeline draws an event. The page defines each mark in its table of glyphs. */
export type Mark =
  | 'lost'
  | 'leaderless'
  | 'elected'
  | 'truncated'
  | 'zoneFailed'
  | 'crashed'
  | 'diskFault'
  | 'logDirOffline'
  | 'diskRepaired'
  | 'isrShrank'
  | 'isrGrew'
  | 'unknown'
  | 'refused'
  | 'paused'
  | 'started'
  | 'fetchFailed'
  | 'fetchRejected'
  | 'controllerRefused'
  | 'proposalFailed'
  | 'fenced'
  | 'unfenced'
  | 'open'
  | 'closed'
  | 'rejoined'
  | 'link'
  | 'rejected'
  | 'proposed'
  | 'settled'
  | 'registered'
  | 'redirected'
  | 'configured'
  | 'learned'
  | 'waiting'
  | 'acknowledged'
  | 'unanswered'
  | 'highWatermark'
  | 'append'
  | 'sent'
  | 'read'
  | 'producer'
  | 'isrKept'
  | 'answered'
  | 'progressed'
  | 'fetch'
  | 'clock'
  | 'routine';

/** What a step or a label is called after this mark; null if the mark is too common for that. */
export function nameOfMark(mark: Mark): string | null {
  const names: Partial<Record<Mark, string>> = markNames();
  return names[mark] ?? null;
}
