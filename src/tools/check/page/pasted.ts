import type { Finding } from '../settings-text/findings';
import type { Choices } from '../settings-text/read-settings';

/** What a pasted text said, and what the user has chosen since. */
export interface Pasted {
  readonly findings: readonly Finding[];
  readonly choices: Choices;
}

/** What was said about one topic or producer does not hold for the next. */
export function withChoices(before: Choices, next: Choices): Choices {
  const outdated = [
    ...(next.topic === undefined ? [] : ['replicas', 'minIsr', 'unclean']),
    ...(next.producer === undefined ? [] : ['acks', 'idempotence']),
  ];
  const kept = Object.entries(before.given ?? {}).filter(([name]) => !outdated.includes(name));
  return { ...before, ...next, given: { ...Object.fromEntries(kept), ...next.given } };
}

export function withPersistentStorage(findings: readonly Finding[]): Finding[] {
  return findings.map((finding) => ({
    ...finding,
    statements: finding.statements.filter(({ fact }) => fact !== 'ephemeral'),
  }));
}

/** By the queries that they have led to. They are not stored. */
export const pastedTexts = new Map<string, Pasted>();
