/**
 * How much an event matters. Whatever must choose among events, such as a caption, a preview or the timeline, chooses by
 * this alone. A fault and its repair share a level, and of equals the last wins, so the winner is still true.
 */
export const IMPORTANCE = {
  /** An acknowledged record is lost. */
  loss: 16,
  /** Who leads the partition changes, or a reassignment completes. */
  leadership: 15,
  truncation: 14,
  /** A fault of a whole zone, or its repair, which sums up those of its members. */
  zone: 13,
  isr: 12,
  /** A fault or its repair. */
  fault: 11,
  /** A client or an operator does not get what it asked for. */
  failure: 10,
  /** An ISR change is asked for, or a broker's request is rejected. */
  proposal: 9,
  /** The cluster notices a fault. */
  symptom: 8,
  /** A setting or other metadata changes. */
  metadata: 7,
  /** A broker or a client learns of a change. */
  learning: 6,
  acknowledgement: 5,
  wait: 4,
  /** The leader appends or commits records. */
  write: 3,
  request: 2,
  replication: 1,
  /** Only time or background traffic passes. */
  idle: 0,
} as const;

export type Importance = (typeof IMPORTANCE)[keyof typeof IMPORTANCE];

/** The most important place from `from` to `to` (exclusive); of equals, the last. Null if none reaches `least`. */
export function mostImportant(
  importances: readonly Importance[],
  { from, to }: { readonly from: number; readonly to: number },
  least: Importance = IMPORTANCE.replication,
): number | null {
  let best: number | null = null;
  let highest = least;
  for (let at = from; at < Math.min(to, importances.length); at += 1) {
    const importance = importances[at] ?? IMPORTANCE.idle;
    if (importance < highest) continue;
    best = at;
    highest = importance;
  }
  return best;
}

/** Sorts the most important first, and keeps the order of equals. */
export function byImportance(
  one: { readonly importance: Importance },
  other: { readonly importance: Importance },
): number {
  return other.importance - one.importance;
}
