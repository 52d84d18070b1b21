/** Reads from previewed events what a user would want to know beforehand. It names no offset, since those pass in live play. */
import type { BrokerId, Ms } from '#core/ids';
import { checkLossesAbove, type ProduceRequests } from '#core/produce-requests';
import { establishedLeader, type PartitionView } from '#core/view';
import type { PreviewedEvent } from '#engine/preview';
import { brokersNamed, capitalized } from '#i18n/words';
import targets from '#messages/targets';
import t from '#messages/preview';
import { byImportance, IMPORTANCE } from '#engine/importance';

export interface Consequence {
  readonly kind:
    | 'reassignment'
    | 'leader'
    | 'isrShrink'
    | 'truncation'
    | 'isrExpansion'
    | 'write'
    | 'watermark';
  /** A sentence without its time and its full stop. Two futures share a consequence if they share its clause. */
  readonly clause: string;
  /** The sentence for a command that prevents it; absent where that is not worth saying. */
  readonly ifPrevented?: string;
  readonly cause: PreviewedEvent;
}

/** Two futures in which a consequence comes this close in time do not differ in it. */
export const SAME_TIME_MS: Ms = 1_000;

/** Whether it is about the replicas, and not just about the writes that any healthy cluster handles. */
export function isMajor({ cause }: Consequence): boolean {
  return cause.importance >= IMPORTANCE.isr;
}

export function timeOf({ cause }: Pick<Consequence, 'cause'>): Ms {
  return cause.after.nowMs;
}

/** Each consequence at its first occurrence: the most important first, and then the earliest. */
export function consequencesOf(events: readonly PreviewedEvent[]): readonly Consequence[] {
  const first = new Map<string, Consequence>();
  for (const cause of events) {
    const { before, after } = cause;
    for (const finding of [...ofPartition(before.partition, after.partition), ...ofEvent(cause)]) {
      const found = named(finding, cause);
      if (!first.has(found.clause)) first.set(found.clause, { ...found, cause });
    }
  }
  return [...first.values()].sort((one, other) => byImportance(one.cause, other.cause));
}

/** The consequences that would not come about, or not at that time, in the other future. */
export function absentFrom(
  other: readonly Consequence[],
  consequences: readonly Consequence[],
): readonly Consequence[] {
  return consequences.filter(
    (one) =>
      !other.some(
        (twin) => twin.clause === one.clause && Math.abs(timeOf(twin) - timeOf(one)) < SAME_TIME_MS,
      ),
  );
}

type Finding = Omit<Consequence, 'cause'>;

function named(finding: Finding, { partitionName }: PreviewedEvent): Finding {
  if (partitionName === undefined) return finding;
  const { kind, clause, ifPrevented } = finding;
  const about = (text: string): string => targets().about(partitionName, text);
  return {
    kind,
    clause: about(clause),
    ...(ifPrevented !== undefined && { ifPrevented: about(ifPrevented) }),
  };
}

function* ofPartition(before: PartitionView, after: PartitionView): Iterable<Finding> {
  const isMoving = ({ adding, removing }: PartitionView): boolean =>
    adding !== undefined || removing !== undefined;
  if (!isMoving(after) && (isMoving(before) || before.replicas.length !== after.replicas.length)) {
    yield { kind: 'reassignment', clause: t().reassigned(brokersNamed(after.replicas)) };
  }
  if (before.leader !== after.leader) {
    const clause = after.leader === null ? t().losesLeader : t().becomesLeader(after.leader);
    yield { kind: 'leader', clause, ifPrevented: t().leaderStays };
  }
  const left = onlyIn(before.isr, after.isr);
  if (left !== null) {
    yield {
      kind: 'isrShrink',
      clause: t().leavesIsr(...left),
      ifPrevented: t().staysInIsr(...left),
    };
  }
  const joined = onlyIn(after.isr, before.isr);
  if (joined !== null) {
    const ifPrevented = t().staysOutOfIsr(...joined);
    yield { kind: 'isrExpansion', clause: t().joinsIsr(...joined), ifPrevented };
  }
}

/** The brokers that only the first set has, as a sentence's subject, and their number; null if there are none. */
function onlyIn(one: readonly BrokerId[], other: readonly BrokerId[]): [string, number] | null {
  const brokers = one.filter((broker) => !other.includes(broker));
  return brokers.length === 0 ? null : [capitalized(brokersNamed(brokers)), brokers.length];
}

function* ofEvent({ event }: PreviewedEvent): Iterable<Finding> {
  if (event.type === 'LogTruncated' && event.cause !== 'lostLog' && event.removed.length > 0) {
    yield { kind: 'truncation', clause: t().truncates(event.broker) };
  } else if (event.type === 'ProduceRejected' || event.type === 'ProduceFailed') {
    yield { kind: 'write', clause: t().earlierWriteFails(event.error) };
  } else if (event.type === 'ProduceAcknowledged' && event.acks !== '0') {
    yield { kind: 'write', clause: t().earlierWriteAcknowledged };
  } else if (event.type === 'HighWatermarkAdvanced') {
    yield { kind: 'watermark', clause: t().watermarkAdvances, ifPrevented: t().watermarkStalls };
  }
}

/** The hand-made requests of each partition. */
export type HandMade = readonly ProduceRequests[];

/** Whether a simulated producer loses records, or a leader takes over without the records of a hand-made request. */
export function losesRecords(
  { event, before, after }: PreviewedEvent,
  byPartition: HandMade,
): boolean {
  if (event.type === 'RecordsLost') return true;
  const handMade = byPartition[event.partition ?? 0];
  if (handMade === undefined) return false;
  const leader = establishedLeader(after);
  if (leader === null || leader.brokerId === establishedLeader(before)?.brokerId) return false;
  return checkLossesAbove(handMade, leader.log, 0).score.lost > handMade.score.lost;
}

/** Adds to a clause what the producers suffer from a consequence on. */
export function withHarm(
  clause: string,
  since: readonly PreviewedEvent[],
  handMade: HandMade,
): string {
  if (since.some((one) => losesRecords(one, handMade))) return t().andRecordsAreLost(clause);
  const error = 'NOT_ENOUGH_REPLICAS';
  const isRejected = since.some(
    ({ event }) => 'brokerError' in event && event.brokerError === error,
  );
  return isRejected ? t().andWritesAreRejected(clause, error) : clause;
}
