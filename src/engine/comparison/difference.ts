import type { BrokerId, Offset } from '#core/ids';
import { recordsBetween, type Log, type RecordValue } from '#core/log';
import { mapPair, type Pair } from './axis';
import type {
  ComparedCount,
  ComparedHealth,
  ConsumerResponse,
  Fact,
  ProduceOutcome,
} from './facts';

/** What differs between two runs, with the value in each. */
export type Difference =
  | { readonly kind: 'leader'; readonly sides: Pair<BrokerId | null> }
  | { readonly kind: 'leaderEpoch' | 'highWatermark'; readonly sides: Pair<number> }
  | { readonly kind: 'isr'; readonly sides: Pair<readonly BrokerId[]> }
  | {
      readonly kind: 'log';
      readonly broker: BrokerId;
      /** The first offset at which the logs differ. */
      readonly offset: Offset;
      readonly sides: Pair<LogEntry>;
    }
  | {
      readonly kind: 'produce';
      readonly values: readonly RecordValue[];
      /** The request's outcome in each run; null if that run has not sent the request. */
      readonly sides: Pair<ProduceOutcome | null>;
    }
  | { readonly kind: 'score'; readonly count: ComparedCount; readonly sides: Pair<number> }
  /** How many partitions have this health in each run. */
  | { readonly kind: 'health'; readonly health: ComparedHealth; readonly sides: Pair<number> }
  | { readonly kind: 'response'; readonly sides: Pair<ConsumerResponse | null> };

/** A log's content at one offset. A missing record is `truncated` only if the other run has not truncated there too. */
type LogEntry = { readonly value: RecordValue } | 'truncated' | 'nothing';

/** The harm to records that a difference is about; null for any other difference. */
export function harmOf(difference: Difference): Exclude<ComparedCount, 'acknowledged'> | null {
  if (difference.kind === 'produce')
    return difference.sides.some((side) => side?.status === 'lost') ? 'lost' : null;
  return difference.kind === 'score' && difference.count !== 'acknowledged'
    ? difference.count
    : null;
}

/**
 * The difference between two facts with the same key. Null if they cannot be compared, such as the log of a broker that one run
 * lacks.
 */
export function differenceOf(facts: Pair<Fact | undefined>): Difference | null {
  const [a, b] = facts;
  const known = a ?? b;
  if (known?.kind === 'produce') {
    const sides = mapPair(facts, (fact) =>
      fact?.kind === 'produce' ? { status: fact.request.status, error: fact.request.error } : null,
    );
    return { kind: 'produce', values: known.request.values, sides };
  }
  if (known?.kind === 'response') {
    const sides = mapPair(facts, (fact) => (fact?.kind === 'response' ? fact.response : null));
    return { kind: 'response', sides };
  }
  return a === undefined || b === undefined ? null : stateDifferenceOf(a, b);
}

function stateDifferenceOf(a: Fact, b: Fact): Difference | null {
  if ('leader' in a && 'leader' in b) return { kind: 'leader', sides: [a.leader, b.leader] };
  if ('value' in a && 'value' in b) return { kind: a.kind, sides: [a.value, b.value] };
  if ('isr' in a && 'isr' in b) return { kind: 'isr', sides: [a.isr, b.isr] };
  if ('total' in a && 'total' in b)
    return { kind: 'score', count: a.count, sides: [a.total, b.total] };
  if ('health' in a && 'health' in b)
    return { kind: 'health', health: a.health, sides: [a.partitions, b.partitions] };
  if (a.kind !== 'log' || b.kind !== 'log') return null;
  const offset = firstDifferingOffset(a.log, b.log);
  // A run that truncated the record and then fetched it again still counts as having truncated it.
  const isTruncatedInBoth = [a, b].every(({ truncatedTo }) => (truncatedTo ?? Infinity) <= offset);
  const sides = mapPair([a, b], ({ log, isTruncated }): LogEntry => {
    const [record] = recordsBetween(log, { from: offset, to: offset + 1 });
    if (record !== undefined) return { value: record.value };
    return isTruncated && !isTruncatedInBoth ? 'truncated' : 'nothing';
  });
  return { kind: 'log', broker: a.broker, offset, sides };
}

function firstDifferingOffset(a: Log, b: Log): Offset {
  const range = { from: 0, to: Math.min(a.endOffset, b.endOffset) };
  const others = recordsBetween(b, range);
  const record = recordsBetween(a, range).find(
    ({ offset, value }) => others[offset]?.value !== value,
  );
  return record?.offset ?? range.to;
}
