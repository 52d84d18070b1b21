import type { Answer } from '#worker/protocol/index';

/** Whether an answer has more than a sentence and the name of a rule: numbers, a cause or what is missing. */
export function addsReason({ why, cause, notes, whyNot }: Answer): boolean {
  return why.compared.length > 0 || cause !== null || notes.length > 0 || whyNot !== undefined;
}
