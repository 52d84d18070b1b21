/** The facts of each known message that are the same in every language. */
import type { MessageName } from './keywords';

/** Where people meet a message, in the order of the index. */
export const MESSAGE_GROUPS = ['client', 'broker', 'kraft', 'zookeeper', 'tool', 'alert'] as const;

export interface KnownMessage {
  /** The words by which people know it, unless they are its name. */
  readonly title?: string;
  readonly group: (typeof MESSAGE_GROUPS)[number];
  readonly example: string;
  readonly harmless: 'yes' | 'no' | 'when';
  /** The file in Kafka's repository that prints, raises or defines it. */
  readonly path: string;
  /** The tag that has the file, unless it is `SOURCE_VERSION`. */
  readonly version?: string;
  /** A scenario of the Kafka model, and the label of the step that shows the situation. */
  readonly shownIn?: { readonly scenarioId: string; readonly step: string };
}

/** The release whose files the entries name. It has both KRaft and ZooKeeper. */
export const SOURCE_VERSION = '3.8.0';

const CORE = 'core/src/main/scala/kafka/';
const CLIENTS = 'clients/src/main/java/org/apache/kafka/';
const CONTROLLER = 'metadata/src/main/java/org/apache/kafka/controller/';
const STORAGE = 'storage/src/main/java/org/apache/kafka/storage/internals/log/';
const PARTITION = `${CORE}cluster/Partition.scala`;
const ERRORS = `${CLIENTS}common/protocol/Errors.java`;
const NETWORK = `${CLIENTS}clients/NetworkClient.java`;
const FETCHER = `${CORE}server/AbstractFetcherThread.scala`;
const REPLICA_MANAGER = `${CORE}server/ReplicaManager.scala`;
const LOG = `${CORE}log/UnifiedLog.scala`;
const REPLICA_FETCHER = `${CORE}server/ReplicaFetcherThread.scala`;
const LOG_MANAGER = `${CORE}log/LogManager.scala`;
const REPLICATION = `${CONTROLLER}ReplicationControlManager.java`;
const HEARTBEATS = `${CONTROLLER}BrokerHeartbeatManager.java`;
const LIFECYCLE = `${CORE}server/BrokerLifecycleManager.scala`;
const CHANGE_BUILDER = `${CONTROLLER}PartitionChangeBuilder.java`;
const CONTROLLER_METRICS = `${CONTROLLER}metrics/ControllerMetadataMetrics.java`;

/** How a line names each of Kafka's own logs, after the key of the text that says what depends on that log. */
export const INTERNAL_TOPICS = [
  [
    'offsetsTopic',
    /(?<![\w.-])__consumer_offsets\b|offsets\.topic\.replication|Offset commit failed/,
  ],
  ['transactionTopic', /(?<![\w.-])__transaction_state\b|transaction\.state\.log\./],
  ['metadataLog', /(?<![\w.-])__cluster_metadata\b/],
] as const;

export const KNOWN_MESSAGES: Readonly<Record<MessageName, KnownMessage>> = {
  NOT_ENOUGH_REPLICAS: {
    group: 'client',
    example:
      'org.apache.kafka.common.errors.NotEnoughReplicasException: The size of the current ISR Set(1) is insufficient to satisfy the min.isr requirement of 2 for partition orders-0',
    harmless: 'no',
    path: PARTITION,
    shownIn: { scenarioId: 'acks-and-min-isr', step: 'rejected' },
  },
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: {
    group: 'client',
    example:
      'WARN [Producer clientId=shop] Got error produce response with correlation id 18 on topic-partition orders-0, retrying (9 attempts left). Error: NOT_ENOUGH_REPLICAS_AFTER_APPEND',
    harmless: 'no',
    path: PARTITION,
    shownIn: { scenarioId: 'error-after-the-append', step: 'error 20' },
  },
  NOT_LEADER_OR_FOLLOWER: {
    group: 'client',
    example:
      'WARN [Producer clientId=shop] Got error produce response with correlation id 18 on topic-partition orders-0, retrying (9 attempts left). Error: NOT_LEADER_OR_FOLLOWER',
    harmless: 'when',
    path: ERRORS,
    shownIn: { scenarioId: 'leader-and-followers', step: 'rejected' },
  },
  LEADER_NOT_AVAILABLE: {
    group: 'client',
    example:
      'WARN [Producer clientId=shop] Error while fetching metadata with correlation id 4 : {orders=LEADER_NOT_AVAILABLE}',
    harmless: 'when',
    path: ERRORS,
  },
  LISTENER_NOT_FOUND: {
    title: 'Leader brokers without a matching listener',
    group: 'client',
    example:
      'WARN [Consumer clientId=billing-1, groupId=billing] 1 partitions have leader brokers without a matching listener, including [orders-0]',
    harmless: 'when',
    path: NETWORK,
  },
  REQUEST_TIMED_OUT: {
    group: 'client',
    example:
      'WARN [Producer clientId=shop] Got error produce response with correlation id 204 on topic-partition orders-1, retrying (9 attempts left). Error: REQUEST_TIMED_OUT',
    harmless: 'when',
    path: ERRORS,
    shownIn: { scenarioId: 'timed-out-write-is-readable', step: 'timed out' },
  },
  EXPIRING_RECORDS: {
    title: 'Expiring records',
    group: 'client',
    example:
      'org.apache.kafka.common.errors.TimeoutException: Expiring 3 record(s) for orders-0:120001 ms has passed since batch creation',
    harmless: 'no',
    path: `${CLIENTS}clients/producer/internals/Sender.java`,
    shownIn: { scenarioId: 'timeout-hides-the-error', step: 'expired' },
  },
  NETWORK_EXCEPTION: {
    group: 'client',
    example:
      'WARN [Producer clientId=shop] Got error produce response with correlation id 31 on topic-partition orders-0, retrying (9 attempts left). Error: NETWORK_EXCEPTION',
    harmless: 'when',
    path: ERRORS,
    shownIn: { scenarioId: 'retry-creates-duplicate', step: 'retry' },
  },
  KAFKA_STORAGE_ERROR: {
    group: 'client',
    example:
      'WARN [Producer clientId=shop] Got error produce response with correlation id 77 on topic-partition orders-5, retrying (9 attempts left). Error: KAFKA_STORAGE_ERROR',
    harmless: 'no',
    path: ERRORS,
    shownIn: { scenarioId: 'disk-failure', step: 'offline' },
  },
  OUT_OF_ORDER_SEQUENCE_NUMBER: {
    group: 'client',
    example:
      'org.apache.kafka.common.errors.OutOfOrderSequenceException: Out of order sequence number for producer 1000 at offset 944 in partition orders-2: 1006 (incoming seq. number), 943 (current end sequence number)',
    harmless: 'when',
    path: `${STORAGE}ProducerAppendInfo.java`,
    shownIn: { scenarioId: 'sequence-numbers', step: 'refused' },
  },
  UNKNOWN_PRODUCER_ID: {
    group: 'client',
    example:
      'WARN [Producer clientId=shop] Got error produce response with correlation id 52 on topic-partition orders-0, retrying (9 attempts left). Error: UNKNOWN_PRODUCER_ID',
    harmless: 'when',
    path: ERRORS,
  },
  UNKNOWN_TOPIC_OR_PARTITION: {
    group: 'client',
    example:
      'WARN [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Received UNKNOWN_TOPIC_OR_PARTITION from the leader for partition orders-0.',
    harmless: 'when',
    path: ERRORS,
  },
  UNKNOWN_TOPIC_ID: {
    group: 'client',
    example:
      'WARN [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Received UNKNOWN_TOPIC_ID from the leader for partition orders-0.',
    harmless: 'when',
    path: ERRORS,
  },
  TOPIC_NOT_PRESENT_IN_METADATA: {
    title: 'Topic not present in metadata',
    group: 'client',
    example:
      'org.apache.kafka.common.errors.TimeoutException: Topic orders not present in metadata after 60000 ms.',
    harmless: 'no',
    path: `${CLIENTS}clients/producer/KafkaProducer.java`,
  },
  OFFSET_OUT_OF_RANGE: {
    group: 'client',
    example:
      'INFO [Consumer clientId=billing-1, groupId=billing] Fetch position FetchPosition{offset=3} is out of range for partition orders-0, resetting offset',
    harmless: 'when',
    path: ERRORS,
    shownIn: { scenarioId: 'unclean-election', step: 'no offset 3' },
  },
  TRUNCATION_DETECTED: {
    title: 'Truncation detected',
    group: 'client',
    example:
      'INFO [Consumer clientId=billing-1, groupId=billing] Truncation detected for partition orders-0 at offset FetchPosition{offset=1007}, resetting offset to the first offset known to diverge FetchPosition{offset=945}',
    harmless: 'no',
    path: `${CLIENTS}clients/consumer/internals/SubscriptionState.java`,
    shownIn: { scenarioId: 'consumer-after-unclean-election', step: 'rewound' },
  },
  OFFSET_NOT_AVAILABLE: {
    group: 'client',
    example:
      'org.apache.kafka.common.errors.OffsetNotAvailableException: Failed to fetch offsets for partition orders-0',
    harmless: 'when',
    path: ERRORS,
    shownIn: { scenarioId: 'watermark-goes-back', step: 'not known' },
  },
  FENCED_LEADER_EPOCH: {
    group: 'client',
    example:
      'org.apache.kafka.common.errors.FencedLeaderEpochException: The leader epoch in the request is older than the epoch on the broker.',
    harmless: 'when',
    path: ERRORS,
    shownIn: { scenarioId: 'deposed-leader-is-fenced', step: 'stale fetch' },
  },
  UNKNOWN_LEADER_EPOCH: {
    group: 'client',
    example:
      'org.apache.kafka.common.errors.UnknownLeaderEpochException: The leader epoch in the request is newer than the epoch on the broker.',
    harmless: 'when',
    path: ERRORS,
    shownIn: { scenarioId: 'unknown-leader-epoch-after-failover', step: 'too early' },
  },
  REPLICA_NOT_AVAILABLE: {
    group: 'client',
    example:
      'org.apache.kafka.common.errors.ReplicaNotAvailableException: The replica is not available for the requested topic-partition.',
    harmless: 'when',
    path: ERRORS,
  },
  COORDINATOR_NOT_AVAILABLE: {
    group: 'client',
    example:
      'WARN [Consumer clientId=billing-1, groupId=billing] Offset commit failed on partition orders-1 at offset 531: The coordinator is not available.',
    harmless: 'when',
    path: ERRORS,
  },
  NOT_COORDINATOR: {
    group: 'client',
    example:
      'WARN [Consumer clientId=billing-1, groupId=billing] Offset commit failed on partition orders-1 at offset 531: This is not the correct coordinator.',
    harmless: 'when',
    path: ERRORS,
  },
  COORDINATOR_LOAD_IN_PROGRESS: {
    group: 'client',
    example:
      "org.apache.kafka.common.errors.CoordinatorLoadInProgressException: The coordinator is loading and hence can't process requests.",
    harmless: 'when',
    path: ERRORS,
  },
  GROUP_COORDINATOR_UNAVAILABLE: {
    title: 'Group coordinator is unavailable or invalid',
    group: 'client',
    example:
      'INFO [Consumer clientId=billing-1, groupId=billing] Group coordinator broker-1:9092 (id: 2147483646 rack: null) is unavailable or invalid due to cause: coordinator unavailable. isDisconnected: true. Rediscovery will be attempted.',
    harmless: 'when',
    path: `${CLIENTS}clients/consumer/internals/AbstractCoordinator.java`,
  },
  CONNECTION_FAILED: {
    title: 'Connection could not be established',
    group: 'client',
    example:
      'WARN [ReplicaFetcher replicaId=1, leaderId=3, fetcherId=0] Connection to node 3 (broker-3:9092) could not be established. Node may not be available.',
    harmless: 'when',
    path: NETWORK,
    shownIn: { scenarioId: 'leader-failover', step: 'unavailable' },
  },
  DISCONNECTING_AFTER_TIMEOUT: {
    title: 'Disconnecting from node due to request timeout',
    group: 'client',
    example:
      'INFO [ReplicaFetcher replicaId=3, leaderId=2, fetcherId=0] Disconnecting from node 2 due to request timeout.',
    harmless: 'no',
    path: NETWORK,
    shownIn: { scenarioId: 'slow-follower', step: 'gives up' },
  },
  REQUEST_CANCELLED: {
    title: 'Cancelled in-flight request',
    group: 'client',
    example:
      'INFO [Producer clientId=shop] Cancelled in-flight PRODUCE request with correlation id 209 due to node 2 being disconnected (elapsed time since creation: 30182ms, elapsed time since send: 30182ms, request timeout: 30000ms)',
    harmless: 'when',
    path: NETWORK,
  },
  FETCH_SESSION_ID_NOT_FOUND: {
    group: 'client',
    example:
      'INFO [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Node 1 was unable to process the fetch request with (sessionId=741608870, epoch=125): FETCH_SESSION_ID_NOT_FOUND.',
    harmless: 'when',
    path: ERRORS,
  },
  SHRINKING_ISR: {
    title: 'Shrinking ISR',
    group: 'broker',
    example:
      'INFO [Partition orders-1 broker=2] Shrinking ISR from 2,3,1 to 2,1. Leader: (highWatermark: 43, endOffset: 45). Out of sync replicas: (brokerId: 3, endOffset: 43, lastCaughtUpTimeMs: 1798591643237).',
    harmless: 'when',
    path: PARTITION,
    shownIn: { scenarioId: 'follower-leaves-the-isr', step: 'proposed' },
  },
  ISR_UPDATED: {
    title: 'ISR updated',
    group: 'broker',
    example: 'INFO [Partition orders-1 broker=2] ISR updated to 2,3,1  and version updated to 3',
    harmless: 'when',
    path: PARTITION,
    shownIn: { scenarioId: 'follower-leaves-the-isr', step: 'confirmed' },
  },
  EXPANDING_ISR: {
    title: 'Expanding ISR',
    group: 'broker',
    example: 'INFO [Partition orders-1 broker=2] Expanding ISR from 2,1 to 2,1,3',
    harmless: 'yes',
    path: PARTITION,
    version: '2.6.0',
    shownIn: { scenarioId: 'follower-rejoins-the-isr', step: 'proposed' },
  },
  FAILED_TO_ALTER_PARTITION: {
    title: 'Failed to alter partition',
    group: 'broker',
    example:
      'WARN [Partition orders-0 broker=1] Failed to update ISR to PendingShrinkIsr(isr=Set(1, 2)) due to unexpected UNKNOWN_SERVER_ERROR. Retrying.',
    harmless: 'when',
    path: PARTITION,
    shownIn: { scenarioId: 'deposed-leader-is-fenced', step: 'fenced' },
  },
  CACHED_ZK_VERSION: {
    title: 'Cached zkVersion not equal to that in zookeeper',
    group: 'broker',
    example:
      'INFO [Partition orders-0 broker=1] Cached zkVersion 12 not equal to that in zookeeper, skip updating ISR',
    harmless: 'when',
    path: PARTITION,
    version: '2.6.0',
  },
  OLDER_LEADER_EPOCH: {
    title: 'Partition has an older epoch than the current leader',
    group: 'broker',
    example:
      'INFO [ReplicaFetcher replicaId=3, leaderId=1, fetcherId=0] Partition orders-4 has an older epoch (6) than the current leader. Will await the new LeaderAndIsr state before resuming fetching.',
    harmless: 'when',
    path: FETCHER,
    shownIn: { scenarioId: 'deposed-leader-is-fenced', step: 'stale fetch' },
  },
  PARTITION_MARKED_AS_FAILED: {
    title: 'Partition marked as failed',
    group: 'broker',
    example:
      'WARN [ReplicaFetcher replicaId=3, leaderId=1, fetcherId=0] Partition orders-4 marked as failed',
    harmless: 'when',
    path: FETCHER,
  },
  FETCH_REQUEST_FAILED: {
    title: 'Error in response for fetch request',
    group: 'broker',
    example:
      'INFO [ReplicaFetcher replicaId=3, leaderId=2, fetcherId=0] Error sending fetch request (sessionId=741608870, epoch=125) to node 2:',
    harmless: 'when',
    path: FETCHER,
    shownIn: { scenarioId: 'slow-follower', step: 'gives up' },
  },
  FETCH_ERROR_FOR_PARTITION: {
    title: 'Error for partition at offset',
    group: 'broker',
    example:
      'ERROR [ReplicaFetcher replicaId=2, leaderId=3, fetcherId=0] Error for partition orders-5 at offset 0',
    harmless: 'when',
    path: FETCHER,
  },
  APPEND_FAILED: {
    title: 'Error processing append operation',
    group: 'broker',
    example:
      'ERROR [ReplicaManager broker=2] Error processing append operation on partition orders-8',
    harmless: 'no',
    path: REPLICA_MANAGER,
  },
  TRUNCATING_PARTITION: {
    title: 'Truncating partition',
    group: 'broker',
    example:
      'INFO [ReplicaFetcher replicaId=2, leaderId=3, fetcherId=0] Truncating partition orders-2 with TruncationState(offset=387, completed=true) due to leader epoch and offset EpochEndOffset(errorCode=0, partition=2, leaderEpoch=0, endOffset=387)',
    harmless: 'when',
    path: FETCHER,
    shownIn: { scenarioId: 'log-truncation', step: 'truncated' },
  },
  TRUNCATION_HAS_NO_EFFECT: {
    title: 'Truncating has no effect',
    group: 'broker',
    example:
      'INFO [UnifiedLog partition=orders-0, dir=/var/lib/kafka/data] Truncating to 0 has no effect as the largest offset in the log is -1',
    harmless: 'yes',
    path: LOG,
  },
  TRUNCATING_BELOW_HIGH_WATERMARK: {
    title: 'Truncating below high watermark',
    group: 'broker',
    example:
      'WARN [UnifiedLog partition=orders-0, dir=/var/lib/kafka/data] Truncating orders-0 to offset 945 below high watermark 998',
    harmless: 'no',
    path: REPLICA_FETCHER,
    shownIn: { scenarioId: 'unclean-leader-election', step: 'truncated' },
  },
  NON_MONOTONIC_HIGH_WATERMARK: {
    title: 'Non-monotonic update of high watermark',
    group: 'broker',
    example:
      'WARN [UnifiedLog partition=orders-0, dir=/var/lib/kafka/data] Non-monotonic update of high watermark from (offset=732, segment=[0:203286]) to (offset=731, segment=[-1:-1])',
    harmless: 'when',
    path: LOG,
    shownIn: { scenarioId: 'watermark-goes-back', step: 'alone' },
  },
  RESET_FETCH_OFFSET: {
    title: 'Reset fetch offset',
    group: 'broker',
    example:
      "WARN [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Reset fetch offset for partition orders-0 from 998 to current leader's latest offset 945",
    harmless: 'when',
    path: FETCHER,
  },
  LOG_TRUNCATION_NOT_ALLOWED: {
    title: 'Log truncation is not allowed',
    group: 'broker',
    example:
      "FATAL [ReplicaFetcherThread-0-1]: Exiting because log truncation is not allowed for partition orders-0, current leader 1's latest offset 945 is less than replica 2's latest offset 998",
    harmless: 'no',
    path: REPLICA_FETCHER,
    version: '0.11.0.0',
  },
  LOG_DIRECTORY_FAILED: {
    title: 'Stopping serving replicas in dir',
    group: 'broker',
    example:
      'ERROR Error while appending records to orders-3 in dir /var/lib/kafka/data2 (org.apache.kafka.storage.internals.log.LogDirFailureChannel)',
    harmless: 'no',
    path: REPLICA_MANAGER,
    shownIn: { scenarioId: 'disk-failure', step: 'offline' },
  },
  NO_SPACE_LEFT_ON_DEVICE: {
    title: 'No space left on device',
    group: 'broker',
    example: 'java.io.IOException: No space left on device',
    harmless: 'no',
    path: `${STORAGE}LogDirFailureChannel.java`,
    shownIn: { scenarioId: 'disk-failure', step: 'halts' },
  },
  ALL_LOG_DIRECTORIES_FAILED: {
    title: 'Shutdown broker because all log dirs have failed',
    group: 'broker',
    example: 'ERROR Shutdown broker because all log dirs in /var/lib/kafka/data have failed',
    harmless: 'no',
    path: LOG_MANAGER,
    shownIn: { scenarioId: 'disk-failure', step: 'halts' },
  },
  REPLICA_IN_OFFLINE_DIRECTORY: {
    title: 'Replica in an offline log directory',
    group: 'broker',
    example:
      'WARN [Broker id=3] Unable to bring up new local leader orders-7 with topic id fK8a6fjAQ1ijFQR9pVO2nQ because it resides in an offline log directory.',
    harmless: 'no',
    path: REPLICA_MANAGER,
    shownIn: { scenarioId: 'disk-failure', step: 'repaired' },
  },
  NO_CLEAN_SHUTDOWN_FILE: {
    title: 'No clean shutdown file was found',
    group: 'broker',
    example:
      'INFO Recovering 24 logs from /var/lib/kafka/data since no clean shutdown file was found',
    harmless: 'when',
    path: LOG_MANAGER,
    shownIn: { scenarioId: 'unflushed-records', step: 'distrusted' },
  },
  CORRUPTED_INDEX: {
    title: 'Found a corrupted index file',
    group: 'broker',
    example:
      'WARN [LogLoader partition=orders-0, dir=/var/lib/kafka/data] Found a corrupted index file corresponding to log file /var/lib/kafka/data/orders-0/00000000000000000000.log',
    harmless: 'when',
    path: `${CORE}log/LogLoader.scala`,
  },
  INVALID_MESSAGES: {
    title: 'Found invalid messages',
    group: 'broker',
    example:
      'ERROR [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Found invalid messages during fetch for partition orders-0 offset 945',
    harmless: 'no',
    path: FETCHER,
  },
  INCONSISTENT_TOPIC_ID: {
    group: 'broker',
    example:
      'WARN [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Received INCONSISTENT_TOPIC_ID from the leader for partition orders-0.',
    harmless: 'when',
    path: ERRORS,
  },
  INCONSISTENT_CLUSTER_ID: {
    group: 'broker',
    example:
      'INFO [BrokerLifecycleManager id=3] Unable to register broker 3 because the controller returned error INCONSISTENT_CLUSTER_ID',
    harmless: 'no',
    path: ERRORS,
  },
  NO_META_PROPERTIES: {
    title: 'No meta.properties found',
    group: 'broker',
    example:
      'java.lang.RuntimeException: No `meta.properties` found in /var/lib/kafka/data2 (have you run `kafka-storage.sh` to format the directory?)',
    harmless: 'no',
    path: `${CORE}server/KafkaRaftServer.scala`,
  },
  BROKER_FENCED: {
    title: 'Fencing broker because its session has timed out',
    group: 'kraft',
    example:
      'INFO [QuorumController id=100] Fencing broker 3 at epoch 23 because its session has timed out.',
    harmless: 'when',
    path: REPLICATION,
    shownIn: { scenarioId: 'follower-rejoins-the-isr', step: 'fenced' },
  },
  BROKER_UNFENCED: {
    title: 'The broker has been unfenced',
    group: 'kraft',
    example:
      'INFO [QuorumController id=100] The request from broker 3 to unfence has been granted because it has caught up with the offset of its register broker record 1113.',
    harmless: 'yes',
    path: HEARTBEATS,
    shownIn: { scenarioId: 'dead-follower', step: 'unfenced' },
  },
  CONTROLLED_SHUTDOWN: {
    title: 'Broker has been granted a controlled shutdown',
    group: 'kraft',
    example:
      'INFO [QuorumController id=100] Unfenced broker 3 has requested and been granted a controlled shutdown.',
    harmless: 'when',
    path: HEARTBEATS,
    shownIn: { scenarioId: 'restarting-a-cluster', step: 'shutdown' },
  },
  HEARTBEAT_TIMED_OUT: {
    title: 'Unable to send a heartbeat',
    group: 'kraft',
    example:
      'INFO [BrokerLifecycleManager id=3] Unable to send a heartbeat because the RPC got timed out before it could be sent.',
    harmless: 'when',
    path: LIFECYCLE,
  },
  UNABLE_TO_REGISTER: {
    title: 'Unable to register with the controller quorum',
    group: 'kraft',
    example:
      'ERROR [BrokerLifecycleManager id=3] Shutting down because we were unable to register with the controller quorum.',
    harmless: 'no',
    path: LIFECYCLE,
  },
  DUPLICATE_BROKER_REGISTRATION: {
    group: 'kraft',
    example:
      'INFO [BrokerLifecycleManager id=3] Unable to register broker 3 because the controller returned error DUPLICATE_BROKER_REGISTRATION',
    harmless: 'when',
    path: ERRORS,
    shownIn: { scenarioId: 'rolling-restart', step: 'too early' },
  },
  STALE_BROKER_EPOCH: {
    group: 'kraft',
    example:
      'WARN [BrokerLifecycleManager id=3] Broker 3 sent a heartbeat request but received error STALE_BROKER_EPOCH.',
    harmless: 'when',
    path: ERRORS,
  },
  INELIGIBLE_REPLICA: {
    group: 'kraft',
    example:
      'INFO [QuorumController id=100] Rejecting AlterPartition request from node 1 for orders-0 because it specified ineligible replicas [3 (fenced)] in the new ISR [1, 2, 3].',
    harmless: 'when',
    path: REPLICATION,
    shownIn: { scenarioId: 'fenced-broker-cannot-rejoin', step: 'refused' },
  },
  UNCLEAN_LEADER_ELECTION: {
    title: 'UNCLEAN partition change',
    group: 'kraft',
    example:
      'INFO UNCLEAN partition change for orders-2 with topic ID hdJyYkwmRjaqsbTzd2Q0NA: isr: [] -> [3], leader: -1 -> 3, leaderEpoch: 7 -> 8',
    harmless: 'when',
    path: CHANGE_BUILDER,
    shownIn: { scenarioId: 'unclean-leader-election', step: 'unclean' },
  },
  ELECTED_FROM_ELR: {
    title: 'Setting new leader using ELR',
    group: 'kraft',
    example:
      'INFO Setting new leader for topicId hdJyYkwmRjaqsbTzd2Q0NA, partition 5 to 2 using ELR.',
    harmless: 'when',
    path: CHANGE_BUILDER,
    shownIn: { scenarioId: 'elr-prevents-data-loss', step: '3 leads' },
  },
  CONTROLLER_LOST_LEADERSHIP: {
    title: 'Renouncing the leadership',
    group: 'kraft',
    example:
      'WARN [QuorumController id=100] Renouncing the leadership due to a metadata log event. We were the leader at epoch 4, but in the new epoch 5, the leader is 101.',
    harmless: 'when',
    path: `${CONTROLLER}QuorumController.java`,
  },
  NOT_CONTROLLER: {
    group: 'kraft',
    example:
      'WARN [BrokerLifecycleManager id=3] Broker 3 sent a heartbeat request but received error NOT_CONTROLLER.',
    harmless: 'when',
    path: ERRORS,
  },
  ZOOKEEPER_SESSION_EXPIRED: {
    title: 'ZooKeeper session expired',
    group: 'zookeeper',
    example: 'INFO [ZooKeeperClient Kafka server] Session expired.',
    harmless: 'no',
    path: `${CORE}zookeeper/ZooKeeperClient.scala`,
  },
  BROKER_FAILURE_CALLBACK: {
    title: 'Broker failure callback',
    group: 'zookeeper',
    example: 'INFO [Controller id=1] Broker failure callback for 3',
    harmless: 'when',
    path: `${CORE}controller/KafkaController.scala`,
  },
  FAILED_TO_ELECT_LEADER: {
    title: 'Failed to elect leader',
    group: 'zookeeper',
    example:
      'kafka.common.StateChangeFailedException: Failed to elect leader for partition orders-0 under strategy OfflinePartitionLeaderElectionStrategy(false)',
    harmless: 'when',
    path: `${CORE}controller/PartitionStateMachine.scala`,
  },
  CONTROLLER_MOVED: {
    title: 'Controller moved to another broker',
    group: 'zookeeper',
    example:
      'org.apache.kafka.common.errors.ControllerMovedException: Controller moved to another broker. Aborting controller startup procedure',
    harmless: 'when',
    path: ERRORS,
  },
  CONTROLLER_CANNOT_REACH_BROKER: {
    title: 'Controller’s connection to broker was unsuccessful',
    group: 'zookeeper',
    example:
      "WARN [RequestSendThread controllerId=1] Controller 1's connection to broker broker-3:9092 (id: 3 rack: null) was unsuccessful",
    harmless: 'when',
    path: `${CORE}controller/ControllerChannelManager.scala`,
  },
  BROKER_ID_ALREADY_REGISTERED: {
    title: 'Error while creating ephemeral, node already exists',
    group: 'zookeeper',
    example:
      "ERROR Error while creating ephemeral at /brokers/ids/3, node already exists and owner '0x100000a2b3c0001' does not match current session '0x100000a2b3c0007'",
    harmless: 'when',
    path: `${CORE}zk/KafkaZkClient.scala`,
  },
  CONTROLLED_SHUTDOWN_FAILED: {
    title: 'Controlled shutdown failed',
    group: 'zookeeper',
    example:
      'WARN [KafkaServer id=3] Proceeding to do an unclean shutdown as all the controlled shutdown attempts failed',
    harmless: 'no',
    path: `${CORE}server/KafkaServer.scala`,
  },
  REASSIGNMENT_STILL_IN_PROGRESS: {
    title: 'Reassignment is still in progress',
    group: 'tool',
    example: 'Reassignment of partition orders-0 is still in progress.',
    harmless: 'when',
    path: 'tools/src/main/java/org/apache/kafka/tools/reassign/ReassignPartitionsCommand.java',
    shownIn: { scenarioId: 'reassignment-target-is-down', step: 'waiting' },
  },
  NODE_ASSIGNMENT_TIMED_OUT: {
    title: 'Timed out waiting for a node assignment',
    group: 'tool',
    example:
      'org.apache.kafka.common.errors.TimeoutException: Timed out waiting for a node assignment. Call: listTopics',
    harmless: 'no',
    path: `${CLIENTS}clients/admin/KafkaAdminClient.java`,
  },
  INVALID_REPLICATION_FACTOR: {
    group: 'tool',
    example:
      'org.apache.kafka.common.errors.InvalidReplicationFactorException: Replication factor: 3 larger than available brokers: 1.',
    harmless: 'when',
    path: ERRORS,
  },
  INVALID_REPLICA_ASSIGNMENT: {
    group: 'tool',
    example:
      'org.apache.kafka.common.errors.InvalidReplicaAssignmentException: The manual partition assignment includes broker 7, but no such broker is registered.',
    harmless: 'no',
    path: ERRORS,
  },
  PREFERRED_LEADER_NOT_AVAILABLE: {
    group: 'tool',
    example:
      'org.apache.kafka.common.errors.PreferredLeaderNotAvailableException: The preferred leader was not available.',
    harmless: 'when',
    path: ERRORS,
    shownIn: { scenarioId: 'leader-imbalance', step: 'too early' },
  },
  ELIGIBLE_LEADERS_NOT_AVAILABLE: {
    group: 'tool',
    example:
      'org.apache.kafka.common.errors.EligibleLeadersNotAvailableException: Eligible topic partition leaders are not available.',
    harmless: 'no',
    path: ERRORS,
  },
  ELECTION_NOT_NEEDED: {
    group: 'tool',
    example:
      'org.apache.kafka.common.errors.ElectionNotNeededException: Leader election not needed for topic partition.',
    harmless: 'yes',
    path: ERRORS,
    shownIn: { scenarioId: 'enabling-unclean-election', step: 'too late' },
  },
  UNDER_REPLICATED_PARTITIONS: {
    title: 'UnderReplicatedPartitions',
    group: 'alert',
    example: 'kafka.server:type=ReplicaManager,name=UnderReplicatedPartitions 12',
    harmless: 'when',
    path: REPLICA_MANAGER,
    shownIn: { scenarioId: 'follower-leaves-the-isr', step: 'metrics' },
  },
  UNDER_MIN_ISR: {
    title: 'UnderMinIsrPartitionCount',
    group: 'alert',
    example: 'kafka.server:type=ReplicaManager,name=UnderMinIsrPartitionCount 4',
    harmless: 'when',
    path: REPLICA_MANAGER,
    shownIn: { scenarioId: 'acks-and-min-isr', step: 'rejected' },
  },
  AT_MIN_ISR: {
    title: 'AtMinIsrPartitionCount',
    group: 'alert',
    example: 'kafka.server:type=ReplicaManager,name=AtMinIsrPartitionCount 12',
    harmless: 'when',
    path: REPLICA_MANAGER,
    shownIn: { scenarioId: 'acks-and-min-isr', step: 'two left' },
  },
  OFFLINE_PARTITIONS: {
    title: 'OfflinePartitionsCount',
    group: 'alert',
    example: 'kafka.controller:type=KafkaController,name=OfflinePartitionsCount 5',
    harmless: 'when',
    path: CONTROLLER_METRICS,
    shownIn: { scenarioId: 'unclean-leader-election', step: 'offline' },
  },
  ISR_SHRINK_RATE: {
    title: 'IsrShrinksPerSec',
    group: 'alert',
    example: 'kafka.server:type=ReplicaManager,name=IsrShrinksPerSec 0.4',
    harmless: 'when',
    path: REPLICA_MANAGER,
    shownIn: { scenarioId: 'slow-disk-flapping', step: 'out again' },
  },
  OFFLINE_LOG_DIRECTORIES: {
    title: 'OfflineLogDirectoryCount',
    group: 'alert',
    example: 'kafka.log:type=LogManager,name=OfflineLogDirectoryCount 1',
    harmless: 'when',
    path: LOG_MANAGER,
    shownIn: { scenarioId: 'disk-failure', step: 'offline' },
  },
  ACTIVE_CONTROLLER_COUNT: {
    title: 'ActiveControllerCount',
    group: 'alert',
    example: 'kafka.controller:type=KafkaController,name=ActiveControllerCount 0',
    harmless: 'when',
    path: `${CONTROLLER}metrics/QuorumControllerMetrics.java`,
    shownIn: { scenarioId: 'quorum-lost', step: 'timeout' },
  },
  FENCED_BROKER_COUNT: {
    title: 'FencedBrokerCount',
    group: 'alert',
    example: 'kafka.controller:type=KafkaController,name=FencedBrokerCount 1',
    harmless: 'when',
    path: CONTROLLER_METRICS,
    shownIn: { scenarioId: 'one-crash-many-partitions', step: 'fenced' },
  },
  PREFERRED_REPLICA_IMBALANCE: {
    title: 'PreferredReplicaImbalanceCount',
    group: 'alert',
    example: 'kafka.controller:type=KafkaController,name=PreferredReplicaImbalanceCount 16',
    harmless: 'when',
    path: CONTROLLER_METRICS,
    shownIn: { scenarioId: 'leader-imbalance', step: 'imbalanced' },
  },
  REPLICA_MAX_LAG: {
    title: 'MaxLag',
    group: 'alert',
    example: 'kafka.server:type=ReplicaFetcherManager,name=MaxLag,clientId=Replica 5200',
    harmless: 'when',
    path: `${CORE}server/AbstractFetcherManager.scala`,
    shownIn: { scenarioId: 'fetching-follower-leaves-the-isr', step: 'behind' },
  },
};
