/** The cluster by broker. */
import { NO_LEADER, type BrokerEvent, type Brokers, type Doubt } from '../evidence';
import { brokersByZone, type Cluster, type Zones } from './cluster';
import { holdersOf, type LayoutPartition } from './layout';
import { whatIf } from './what-if';

export type BrokerStatus =
  | 'inSync'
  | 'partlyInSync'
  /** In no ISR, and no line says why. */
  | 'outOfSync'
  /** In none of the ISRs of an input that may lack some partitions. */
  | 'missing'
  | 'fenced'
  | 'sessionLost'
  | 'shutDown'
  | 'logDirFailed'
  /** Its replicas are listed as offline, or a tool's list of brokers lacks it. */
  | 'offline'
  /** Started or unfenced, and in no ISR yet. */
  | 'started'
  | 'unknown';

export interface BrokerRow {
  readonly broker: number;
  readonly status: BrokerStatus;
  /** Of the line that gives the status, if one does. */
  readonly since: number | null;
  readonly replicas: number;
  readonly leaders: number;
  /** The partitions whose first replica it is. Null if some list of replicas is unknown. */
  readonly preferredLeaders: number | null;
  /** Those with a leader whose ISR lacks it. */
  readonly missingFrom: readonly LayoutPartition[];
}

const STATUSES: Readonly<Record<BrokerEvent['kind'], BrokerStatus>> = {
  fenced: 'fenced',
  zkSessionLost: 'sessionLost',
  controlledShutdown: 'shutDown',
  stopped: 'shutDown',
  logDirFailed: 'logDirFailed',
  unfenced: 'started',
  registered: 'started',
  restarted: 'started',
};

const DOWN: readonly BrokerStatus[] = ['fenced', 'sessionLost', 'shutDown', 'offline', 'outOfSync'];

const PARTITIONS_MISSING: readonly Doubt['kind'][] = [
  'missingPartitions',
  'missingTopics',
  'noHeader',
  'filtered',
  'partlyShared',
];

/** False without an output, and for one that a filter such as `--under-replicated-partitions` may have shortened. */
export function isEveryPartitionListed({ layout, evidence }: Cluster): boolean {
  return (
    layout.oldestOutput !== null &&
    !evidence.doubts.some(({ kind }) => PARTITIONS_MISSING.includes(kind))
  );
}

/** Whether the last list of running brokers lacks it, and no output that is proven newer has it in an ISR. */
function isUnlisted({ evidence, layout, serving }: Cluster, broker: number): boolean {
  const isBack =
    serving.has(broker) && layout.oldestOutput !== null && !layout.lateOutages.includes(broker);
  return !isBack && evidence.liveBrokers.at(-1)?.brokers.includes(broker) === false;
}

/** `lastEvents` are those of `ClusterHistory`. */
export function brokerRows(cluster: Cluster, lastEvents: readonly BrokerEvent[]): BrokerRow[] {
  const events = new Map(lastEvents.map((event) => [event.broker, event]));
  const { oldestOutput, lateOutages } = cluster.layout;
  return cluster.brokers.map((broker) => {
    const held = cluster.partitionsOn(broker).filter((each) => holdersOf(each).includes(broker));
    const missingFrom = held.filter(
      ({ leader, missing }) => leader !== NO_LEADER && missing.includes(broker),
    );
    const isServing = cluster.serving.has(broker);
    const last = events.get(broker);
    // An output that is proven newer than the event, and has the broker in an ISR, replaces it.
    const isOutdated =
      isServing &&
      oldestOutput !== null &&
      !lateOutages.includes(broker) &&
      (last?.kind !== 'logDirFailed' || missingFrom.length === 0);
    const event = isOutdated ? undefined : last;
    const isOffline =
      isUnlisted(cluster, broker) ||
      (!isServing && held.some(({ offlineReplicas }) => offlineReplicas?.includes(broker)));
    const ofIsrs = isServing
      ? missingFrom.length > 0
        ? 'partlyInSync'
        : 'inSync'
      : missingFrom.length > 0
        ? isEveryPartitionListed(cluster)
          ? 'outOfSync'
          : 'missing'
        : 'unknown';
    const hasFailedDisk = cluster.evidence.failedDirectories.some((each) => each.broker === broker);
    const ofTools = hasFailedDisk ? 'logDirFailed' : isOffline ? 'offline' : ofIsrs;
    return {
      broker,
      status: event === undefined ? ofTools : STATUSES[event.kind],
      since: event?.time ?? null,
      replicas: held.length,
      leaders: held.filter(({ leader }) => leader === broker).length,
      preferredLeaders: held.some(({ replicas }) => replicas === null)
        ? null
        : held.filter(({ replicas }) => replicas?.[0] === broker).length,
      missingFrom,
    };
  });
}

/** The brokers that were last seen down, or may have halted. `lastEvents` also know those without a replica in the input. */
export function brokersDown(
  cluster: Cluster,
  rows: readonly BrokerRow[],
  lastEvents: readonly BrokerEvent[],
): Brokers {
  const statuses = new Map([
    ...lastEvents.map(({ broker, kind }) => [broker, STATUSES[kind]] as const),
    ...rows.map(({ broker, status }) => [broker, status] as const),
  ]);
  return [...statuses].flatMap(([broker, status]) => {
    // A broker halts when its last log directory fails.
    const mayHaveHalted = status === 'logDirFailed' && !cluster.serving.has(broker);
    return DOWN.includes(status) || mayHaveHalted || isUnlisted(cluster, broker) ? broker : [];
  });
}

/** A broker, or the brokers of a zone, and the partitions that go offline without them. */
export interface SinglePoint {
  readonly brokers: Brokers;
  readonly zone: string | null;
  readonly partitions: readonly LayoutPartition[];
}

/** A zone lists only the partitions that none of its brokers takes offline alone. */
export function singlePoints(cluster: Cluster, zones: Zones): SinglePoint[] {
  const pointOf = (brokers: Brokers, zone: string | null): SinglePoint => ({
    brokers,
    zone,
    partitions: whatIf(cluster, brokers).affected.offline,
  });
  const ofBrokers = cluster.brokers.map((broker) => pointOf([broker], null));
  const listed = new Set(ofBrokers.flatMap(({ partitions }) => partitions));
  const ofZones = [...brokersByZone(cluster.brokers, zones)]
    .filter(([, brokers]) => brokers.length > 1)
    .map(([zone, brokers]) => {
      const point = pointOf(brokers, zone);
      return { ...point, partitions: point.partitions.filter((each) => !listed.has(each)) };
    });
  return [...ofBrokers, ...ofZones].filter(({ partitions }) => partitions.length > 0);
}

/** Whether it was last seen in some ISR. */
export function isServing({ status }: BrokerRow): boolean {
  return status === 'inSync' || status === 'partlyInSync';
}
