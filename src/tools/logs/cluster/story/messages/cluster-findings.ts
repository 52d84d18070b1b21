import { counted } from '#i18n/counted';
import { number } from '#i18n/format';
import { messages } from '#i18n/messages';

const are = (count: number, isNow: boolean): string =>
  isNow ? (count === 1 ? 'is' : 'are') : count === 1 ? 'was' : 'were';
const partitionsAre = (count: number, isNow: boolean): string =>
  `${counted(count, 'partition')} ${are(count, isNow)}`;
const when = (isNow: boolean): string => (isNow ? '' : ' when last seen');

/** What is wrong in a real cluster's last known state. `isNow` says whether the input proves that it still holds. */
export const clusterFindings = messages('cluster-findings', {
  offline: (count: number, isNow: boolean) =>
    isNow
      ? `${counted(count, 'partition has', 'partitions have')} no leader`
      : `${counted(count, 'partition')} had no leader when last seen`,
  offlineMeans: 'A partition without a leader can be neither written nor read.',
  mayBeOver: 'The input does not prove that this still holds, so check before you change anything.',
  keepElr: (partitions: string) =>
    `Do not change min.insync.replicas until there is a leader for ${partitions}. That would clear the eligible leader replicas (ELR) and the last known leader, which may be the only way to elect one without losing records.`,
  onlyUnclean:
    'If a partition’s last in-sync or eligible replicas cannot come back, only an unclean election ends its outage, and that can lose acknowledged records.',
  presumedOffline: (partitions: string) =>
    `For ${partitions}, this is inferred: every broker of the last ISR left, and none is logged as back.`,
  startAwaited: (brokers: string) =>
    `Bring back ${brokers} first, so that a leader can be elected.`,
  keepFailedDisk: (brokers: string) =>
    `A log directory has failed on ${brokers}. Repair the directory without deleting its data, which may be the only complete copy.`,
  awaitedIsUp: (brokers: string) =>
    `The election waits for ${brokers}, last seen in sync for other partitions. Check for an outage or a failed log directory. If there is neither, this finding is outdated.`,
  startLastLeader:
    'Bring back the brokers that are down first. A partition waits for one that was last in sync or, after crashes, for its last leader, which may have lost records.',
  belowMinIsr: (count: number, isNow: boolean) =>
    `${partitionsAre(count, isNow)} below min.insync.replicas${when(isNow)}`,
  belowMinIsrMeans:
    'Producers with acks=all get NOT_ENOUGH_REPLICAS until the ISR has reached the minimum.',
  tooFewReplicas: (partitions: string) =>
    `The replication factor of ${partitions} is below the minimum, so waiting cannot help. Add replicas, or lower min.insync.replicas.`,
  mayHaveTooFewReplicas: (partitions: string) =>
    `No line shows the replicas of ${partitions}. A follower may be missing. Before Kafka 3.7, the topic may instead have too few replicas, such as only one, and waiting will not fix that.`,
  underReplicated: (count: number, isNow: boolean) =>
    `${partitionsAre(count, isNow)} under-replicated${when(isNow)}`,
  partOfUnderReplicated: (count: number, total: number, brokers: string, isNow: boolean) =>
    `${number(count)} of the ${number(total)} under-replicated partitions ${are(count, isNow)} missing a replica on ${brokers}${when(isNow)}`,
  offlineNotCounted: 'This count leaves out the offline partitions.',
  mayBeReassigned:
    'Logs can look the same after a reassignment that lowers the replication factor. Describe output tells the two apart.',
  onlySomeListed:
    'The input may lack the healthy partitions, so describe all topics to confirm this.',
  beingReassigned: (count: number, isNow: boolean) =>
    `${partitionsAre(count, isNow)} being reassigned${when(isNow)}`,
  reassignmentMeans:
    'Once the new replicas have caught up, Kafka removes those that they replace. A stop that is safe now may not be safe then.',
  notOnPreferred: (count: number, isNow: boolean) =>
    `${partitionsAre(count, isNow)} not on ${count === 1 ? 'its' : 'their'} preferred leader${when(isNow)}`,
  leadsAll: (broker: number, count: number) =>
    `Broker ${broker} leads all ${number(count)} partitions, so it takes every write.`,
  leadsSome: (broker: number, count: number, preferred: number) =>
    `Broker ${broker} leads ${counted(count, 'partition')}, and is the preferred leader of ${number(preferred)}.`,
  leadershipStays:
    'A broker that returns leads again only after a preferred leader election, which by default runs every 5 minutes.',
  onlySomeMovable: (count: number) =>
    `An election can move only ${number(count)} now, because the preferred leader of the others is not in sync.`,
  unevenLeaders: (broker: number, count: number, total: number) =>
    `Broker ${broker} leads ${number(count)} of the ${number(total)} partitions`,
  unevenAssignment:
    'It is the first replica of each, so an election would change nothing. Only a reassignment can spread the leaders.',
  singleBroker: (count: number) =>
    `${counted(count, 'partition goes', 'partitions go')} offline if a single broker fails`,
  singleZone: (count: number) =>
    `${counted(count, 'partition goes', 'partitions go')} offline if a single broker or zone fails`,
  oneReplica: (partitions: string) => `There is only one replica of ${partitions}.`,
  oneInSync: (partitions: string) => `Only the leader is in sync for ${partitions}.`,
  oneZone: (partitions: string) => `One zone holds the whole ISR of ${partitions}.`,
  zoneName: (zone: string) => `Zone ${zone}`,
  waitsForOthers: (added: string, awaited: string) =>
    `The new replicas on ${added} are in sync already, so the move probably waits for ${awaited}. A ZooKeeper controller waits for every target replica, as KRaft does from Kafka 3.8 until the fix for KAFKA-19975. Kafka 4.4 still does if the replication factor falls.`,
  watchReassignment: 'Check that the reassignment is making progress.',
  findPresent:
    'Logs do not show the present state. Add describe output before you change anything. Take it in the brokers’ time zone.',
  nothingToRepair: 'Replication needs no repair now.',
  nothingSeenToRepair:
    'The last known states show nothing to repair, but they may be outdated or incomplete.',
  needsNewerOutput:
    'The last known states show nothing to repair, but the output is not proven to be the newest input. To confirm, take one with its time, in the brokers’ time zone.',
});
