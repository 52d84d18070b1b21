import { messages, type Value } from '#i18n/messages';
import { zoneName } from '#i18n/zone-name';

/** The settings, experiments and scoreboard of the sandbox. */
export const liveSandbox = messages('live-sandbox', {
  myRuns: 'My runs',
  newRun: 'New',
  newRunMenu: 'Start a new run',
  newKafka: 'Apache Kafka, one partition',
  newCluster: 'Apache Kafka, several partitions',
  newMiniKafka: 'MiniKafka, the teaching kernel',
  startFresh: 'Start fresh with these settings',
  settings: 'Settings',
  stopAtDiscoveries: 'Stop when something new happens',
  neverStop: 'Do not stop when something new happens',
  stopsNow: 'Live play now waits at the first election, the first stall, and so on.',
  runsOnNow: 'Live play now only slows down.',
  allSettings: 'All settings…',
  newRunStarted: 'A new run has started.',
  previousRun: 'Previous run',
  startsNewCluster: 'Starts a new cluster',
  currentChoice: (choice: Value) => `${choice} (current)`,
  withSpareBroker: (replicas: Value) => `${replicas} and a spare broker`,
  replicas: (count: number) => (count === 1 ? '1 replica' : `${count} replicas`),
  partitions: (count: number) => (count === 1 ? '1 partition' : `${count} partitions`),
  brokers: (count: number) => (count === 1 ? '1 broker' : `${count} brokers`),
  uncleanOn: 'Unclean election on',
  uncleanOff: 'Unclean election off',
  producer: 'Producer',
  consumer: 'Consumer',
  cluster: 'Cluster',
  clientSettingsNote: 'Leave a setting empty to use Kafka’s default, shown in italics.',
  applySettings: 'Apply',
  experiments: 'Experiments',
  worstMomentCrash: 'Crash at the worst moment',
  worstMomentCrashDescription:
    'The leader appends the next record, is isolated before any follower receives it, and crashes. Try it with acks=1 and with acks=all.',
  slowFollower: 'Slow down the follower',
  slowFollowerDescription:
    'For 12 s, fetch responses take 2 s to reach the follower. Writes with acks=all wait for it while it is in the ISR.',
  lostDisk: 'Lose the leader’s disk',
  lostDiskDescription: 'The leader crashes, and restarts with an empty log after the failover.',
  rollingRestart: 'Rolling restart',
  rollingRestartDescription:
    'Each broker in turn shuts down cleanly, restarts and rejoins the ISR.',
  hasNoLeader: 'The partition has no running leader.',
  needsLeader: 'This broker is not the leader.',
  needsFollower: 'This broker is not a running follower in the ISR.',
  needsWrites: 'This needs a producer that is writing. Raise its rate first.',
  needsFullIsr: 'This needs every replica to be running and in the ISR.',
  anotherSetting: 'Another setting or version…',
  scoreboard: 'Scoreboard',
  acknowledged: 'Acknowledged',
  sent: 'Sent',
  acknowledgedMeaning:
    'Records that the application was told are written, including any that were lost later.',
  failed: 'Failed',
  failedMeaning:
    'Records for which the application got an exception. They may still be in the log.',
  lost: 'Lost',
  lostMeaning: 'Records that counted as written but are missing from the newest leader’s log.',
  duplicated: 'Duplicated',
  duplicatedMeaning: 'Records that are in the leader’s log more than once.',
  reordered: 'Reordered',
  reorderedMeaning: 'Records that are in the leader’s log after a record that was sent later.',
  outages: 'Without writes',
  outagesMeaning: 'The total of all pauses of more than 1 s in which no write succeeded.',
  worstOutages: 'Without writes (worst partition)',
  worstOutagesMeaning:
    'For the partition that fared worst, the total of all pauses of more than 1 s in which no write succeeded. Open a partition to see its own.',
  runIsFull: 'This run has reached its maximum length. You can still replay it.',
  zones: (count: number) => (count === 0 ? 'No zones' : count === 1 ? '1 zone' : `${count} zones`),
  dedicatedIn: (zones: number) =>
    `${zones} ${zones === 1 ? 'zone' : 'zones'}, dedicated controllers`,
  combinedIn: (zones: number) =>
    `${zones} ${zones === 1 ? 'zone' : 'zones'}, controllers on the brokers`,
  replayWith: 'Replay the same faults with',
  stuck: 'Consumer stuck',
  ofWorstPartition: 'This is the figure for the partition that fared worst.',
  stuckMeaning:
    'The total of all waits of more than 5 s in which a consumer did not get a record that was committed or counted as written.',
  why: 'Why?',
  noneSoFar: 'There has been none so far.',
  logDirs: (count: number) =>
    `${count} log ${count === 1 ? 'directory' : 'directories'} per broker`,
  mixedLogDirs: '1 or 2 log directories',
  readsFromLeader: 'Consumer reads from the leader',
  readsIn: (zone: Value) => `Consumer reads in zone ${zoneName(zone)}`,
  addsZonesAndSelector: 'Starts a new cluster with zones and the rack-aware replica selector.',
  addsSelector: 'Starts a new cluster with the rack-aware replica selector.',
  rackNeedsSelector:
    'The consumer will still read from the leader. Under Cluster, set zones and replica.selector.class too.',
  rackIsUnknown: (rack: Value, zones: Value) =>
    `No broker is in zone ${rack}, so the consumer will read from the leader. The brokers are in ${zones}.`,
  fullDisk: 'Fill up the leader’s disk',
  fullDiskDescription:
    'The leader’s next write fails. After the failover, the disk is repaired and the broker restarts.',
  slowDisk: 'Slow down the follower’s disk',
  slowDiskDescription:
    'The follower’s append takes longer than replica.lag.time.max.ms. The disk is repaired once the follower has left the ISR. Partitions that this broker leads suffer too.',
  leaderIsInZone: 'The leader is in this zone, so it serves the consumer itself.',
});
