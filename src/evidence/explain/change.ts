import { series } from '../../i18n/words';
import type {
  BrokerEvent,
  Brokers,
  ClusterEvidence,
  PartitionEvidence,
  PartitionState,
} from '../evidence';
import { logBrokers as t } from './messages/log-brokers';
import { logChanges } from './messages/log-changes';
import type { Proposal } from './sequence';

/** A new state, with what was known when it began. */
export interface Change {
  readonly partition: PartitionEvidence;
  readonly cluster: ClusterEvidence;
  readonly before: PartitionState;
  readonly after: PartitionState;
  /** Whether no change can be missing between the two. */
  readonly isDirect: boolean;
  /** The values last seen, which `before` itself may not have. */
  readonly lastLeader: number | null;
  readonly lastEpoch: number | null;
  readonly lastIsr: Brokers | null;
  readonly lastElr: Brokers | null;
  readonly removed: Brokers;
  readonly added: Brokers;
  readonly proposal: Proposal | null;
  /** The reassignment that `after` ends, with the replicas from then on if they are known. */
  readonly reassignment: {
    readonly adding: Brokers;
    readonly removed: Brokers;
    readonly replicas: Brokers | null;
  } | null;
  /** For each broker that is away, the event with which its outage began. */
  readonly outages: ReadonlyMap<number, BrokerEvent>;
  /** For each broker that left the ISR, the state in which it did. */
  readonly leftAt: ReadonlyMap<number, PartitionState>;
}

/** The controller changes a broker's partitions at once, and brokers log the change a moment later. */
const REACTION_MS = 5_000;

/** The outage that came so shortly before the change that it is its cause. */
export function causeOf({ outages, after }: Change, broker: number): BrokerEvent | null {
  const outage = outages.get(broker);
  if (outage === undefined || after.timeInherited) return null;
  if (outage.time === null || after.time === null) {
    return outage.lines[0]?.line === (after.lines[0]?.line ?? 0) + 1 ? outage : null;
  }
  return after.time - outage.time <= REACTION_MS ? outage : null;
}

/** What is known about the absence of some brokers, a sentence for each. */
export function absences({ outages, after }: Change, brokers: Brokers): readonly string[] {
  return brokers.flatMap((broker) => {
    const kind = outages.get(broker)?.kind;
    if (kind === 'fenced') return t().wasFenced(broker);
    if (kind === 'zkSessionLost') return t().lostSession(broker);
    if (kind === 'logDirFailed') return t().hadLogDirFailure(broker);
    if (kind !== undefined) return t().wasShuttingDown(broker);
    return after.offlineReplicas?.includes(broker) === true ? t().listedOffline(broker) : [];
  });
}

/** Whether the change has taken the broker out of the replicas. */
export function isUnassigned({ after, reassignment }: Change, broker: number): boolean {
  return (
    after.replicas?.includes(broker) === false || reassignment?.removed.includes(broker) === true
  );
}

/** A sentence with the replicas after a reassignment, if they are known. */
export function newReplicas({ after, reassignment }: Change): string[] {
  const replicas = after.replicas ?? reassignment?.replicas ?? null;
  return replicas === null ? [] : [logChanges().replicasNow(series(replicas))];
}
