import { runUntil } from '../messages/run-until';
import type { RunUntilCommand } from '../../../core/command';
import { milliseconds } from '../../../i18n/words';

/** A run of the clock until something happens, as an imperative sentence. */
export function runUntilSentence({ until, limitMs }: RunUntilCommand): string {
  const limit = milliseconds(limitMs);
  return until.kind === 'time'
    ? runUntil().time(milliseconds(until.atMs), limit)
    : runUntil()[until.kind](limit);
}
