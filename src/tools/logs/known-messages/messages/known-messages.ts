import { messages } from '#i18n/messages';

const START_CANDIDATES =
  'Run kafka-topics.sh --describe --unavailable-partitions. After crashes, back up the partition’s directory of every replica, because the last leader can be elected even if it has lost records. Then start every broker that is listed in Isr, Elr or LastKnownElr, in that order.';
const CHECK_DIRECTORY =
  'Check the directory’s permissions, free space and mount. The first exception about the directory in the broker’s log gives the reason.';
const REPLACE_DISK =
  'Replace a disk only if its partitions have leaders on other brokers. In KRaft, format the new disk before the restart, or the broker exits: run kafka-storage.sh format --cluster-id ID --config server.properties --ignore-formatted, with the existing cluster’s ID. If the node is also a controller, first check that the other controllers are caught up, and add --no-initial-controllers unless controller.quorum.voters is set.';

/** For each entry of the table: what it means, why or when it is harmless, and what to check first. Each text holds for every keyword of its entry, and for any values in the line. */
export const knownMessages = messages('known-messages', {
  'NOT_ENOUGH_REPLICAS.meaning':
    'The leader rejected an acks=all write because the ISR has fewer members than min.insync.replicas. This attempt appended nothing.',
  'NOT_ENOUGH_REPLICAS.harm':
    'Every acks=all write to the partition fails until the ISR is large enough. A producer gives up when its retries or delivery.timeout.ms run out.',
  'NOT_ENOUGH_REPLICAS.check':
    'Run kafka-topics.sh --describe --topic with the topic’s name, and bring back each broker that is in Replicas but not in Isr. Before Kafka 3.7, the topic may instead have fewer replicas than the minimum, and waiting will not fix that.',

  'NOT_ENOUGH_REPLICAS_AFTER_APPEND.meaning':
    'The leader appended an acks=all write, and the ISR then shrank below min.insync.replicas. Since Kafka 3.7, such a write usually times out instead.',
  'NOT_ENOUGH_REPLICAS_AFTER_APPEND.harm':
    'The record stays in the log despite the error. Without idempotence, a retry stores the record twice.',
  'NOT_ENOUGH_REPLICAS_AFTER_APPEND.check':
    'Find the broker that left the ISR with kafka-topics.sh --describe, and check that the producer has enable.idempotence=true.',

  'NOT_LEADER_OR_FOLLOWER.meaning':
    'The request reached a broker that does not lead the partition, usually because the leader has just changed. Older versions call this error NOT_LEADER_FOR_PARTITION.',
  'NOT_LEADER_OR_FOLLOWER.harm':
    'It is harmless for a few seconds around a restart or an election, if the client refreshes its metadata and retries. A write with no retries left fails.',
  'NOT_LEADER_OR_FOLLOWER.check':
    'If the error lasts, check that the partition has a leader, and that each address in advertised.listeners reaches only its own broker.',

  'LEADER_NOT_AVAILABLE.meaning':
    'The broker that the client asked could name no leader. For a whole topic, as in “Error while fetching metadata”, the broker is creating the topic automatically. For one partition, the broker knows no live leader.',
  'LEADER_NOT_AVAILABLE.harm':
    'It is harmless for a moment while a topic is created or a leader is elected. While the error lasts, the client cannot write there.',
  'LEADER_NOT_AVAILABLE.check': `If the error lasts for a whole topic, check the topic’s name, and that the controller can reach the addresses in advertised.listeners. The rest applies only to a partition without a leader. ${START_CANDIDATES}`,

  'REQUEST_TIMED_OUT.meaning':
    'The request did not complete in time. For an acks=all write or an offset commit, either an ISR member did not fetch the record, or the leader did not respond.',
  'REQUEST_TIMED_OUT.harm':
    'The request may have taken effect despite the error. If a write’s retry succeeds, it costs only time with idempotence, and can duplicate the record without.',
  'REQUEST_TIMED_OUT.check':
    'For a write, look for “Shrinking ISR” in the leader’s log at that time, which names any follower that lagged. Otherwise check that the node which got the request was running and reachable.',

  'EXPIRING_RECORDS.meaning':
    'The producer gave up on records that were not acknowledged within delivery.timeout.ms, which librdkafka also calls message.timeout.ms. This error hides the reason, such as too few in-sync replicas, no leader, or a broker that cannot be reached.',
  'EXPIRING_RECORDS.harm':
    'The producer does not send these records again. A record that was already sent may or may not be stored.',
  'EXPIRING_RECORDS.check':
    'Describe the topic, and check that each partition has a leader and at least min.insync.replicas replicas in Isr. Then test the addresses in advertised.listeners from the producer’s host. The producer’s earlier warnings, if it logs any, may name the reason.',

  'NETWORK_EXCEPTION.meaning':
    'The connection closed while a request was in flight, so the client cannot tell whether the broker handled the request. Java clients before 3.5 also report a request timeout this way.',
  'NETWORK_EXCEPTION.harm':
    'It is harmless if the retry succeeds and the producer is idempotent. Otherwise the retry can duplicate a record.',
  'NETWORK_EXCEPTION.check':
    'Check whether that broker stopped, paused or logged “Shrinking ISR” at that time. If it did not, check the proxies and firewalls in between.',

  'KAFKA_STORAGE_ERROR.meaning':
    'The broker could not use a log directory, because of an I/O error there, now or earlier.',
  'KAFKA_STORAGE_ERROR.harm':
    'Any replica in that directory stays offline until its broker restarts. Clients recover sooner only if another replica can lead.',
  'KAFKA_STORAGE_ERROR.check':
    'Run kafka-log-dirs.sh --describe to find the directory, and read the first IOException in that broker’s log.',

  'OUT_OF_ORDER_SEQUENCE_NUMBER.meaning':
    'An idempotent producer’s batch does not follow the last batch that the leader has from that producer.',
  'OUT_OF_ORDER_SEQUENCE_NUMBER.harm':
    'It is harmless when an earlier batch failed and is being retried. If the missing batches were acknowledged, their records are lost.',
  'OUT_OF_ORDER_SEQUENCE_NUMBER.check':
    'Look for an unclean election or a truncation of this partition just before the error.',

  'UNKNOWN_PRODUCER_ID.meaning':
    'The leader has no state for this idempotent producer, so it cannot check the batch’s sequence number. Only brokers before Kafka 2.5 send this error.',
  'UNKNOWN_PRODUCER_ID.harm':
    'It is harmless if retention deleted the producer’s last records. After a leader change, it can mean that those records were lost.',
  'UNKNOWN_PRODUCER_ID.check':
    'Compare the topic’s retention.ms with the time between this producer’s writes.',

  'UNKNOWN_TOPIC_OR_PARTITION.meaning':
    'The broker that got the request does not know the topic or the partition.',
  'UNKNOWN_TOPIC_OR_PARTITION.harm':
    'It is harmless for a moment while a topic is created or deleted, because brokers learn of the change at different times.',
  'UNKNOWN_TOPIC_OR_PARTITION.check':
    'Check the topic’s name and its number of partitions with kafka-topics.sh --describe, on the cluster that the client uses.',

  'UNKNOWN_TOPIC_ID.meaning':
    'The request names a topic by an ID that the broker does not know. A topic gets a new ID each time that it is created.',
  'UNKNOWN_TOPIC_ID.harm':
    'It is harmless for a moment while a topic is created or deleted. A follower that keeps getting this error does not replicate the partition.',
  'UNKNOWN_TOPIC_ID.check':
    'Check whether the topic was just deleted or recreated, and whether both brokers still receive the controller’s updates.',

  'TOPIC_NOT_PRESENT_IN_METADATA.meaning':
    'The producer did not get the topic’s metadata within max.block.ms. It reached no broker, the topic or partition does not exist, or that limit is too short for a request.',
  'TOPIC_NOT_PRESENT_IN_METADATA.harm': 'The record was not sent.',
  'TOPIC_NOT_PRESENT_IN_METADATA.check':
    'From the producer’s host and with its security settings, run kafka-topics.sh --describe against its bootstrap.servers.',

  'OFFSET_OUT_OF_RANGE.meaning':
    'The requested offset is before the start of the log or after its end. For example, retention deleted the records, a new leader has a shorter log, or the offset never existed.',
  'OFFSET_OUT_OF_RANGE.harm':
    'It is harmless only if the consumer may skip or repeat records, because auto.offset.reset decides where the consumer continues.',
  'OFFSET_OUT_OF_RANGE.check':
    'Compare the offset with the earliest and the latest offset from kafka-get-offsets.sh. An offset after the end suggests lost records or a recreated topic.',

  'TRUNCATION_DETECTED.meaning':
    'The consumer has read records that the new leader does not have. With a reset policy, it returns to the offset where the logs diverge.',
  'TRUNCATION_DETECTED.harm':
    'Committed records were lost, and their offsets are reused for other records.',
  'TRUNCATION_DETECTED.check':
    'Look for an unclean election in the controller’s log, or for a leader that crashed and was elected again. If the line has two offsets, at least the records between them were lost.',

  'OFFSET_NOT_AVAILABLE.meaning':
    'A new leader does not report the latest offset until its high watermark reaches the start of its leader epoch. Responding sooner could make the offset go backwards.',
  'OFFSET_NOT_AVAILABLE.harm':
    'It is harmless for a moment after an election, because the client retries.',
  'OFFSET_NOT_AVAILABLE.check':
    'If the error lasts, check that the ISR has at least min.insync.replicas members, and that all of them fetch.',

  'FENCED_LEADER_EPOCH.meaning':
    'The request carries an older leader epoch than its receiver knows. The sender has missed a change of the partition.',
  'FENCED_LEADER_EPOCH.harm':
    'It is harmless around a leader change. The sender continues once it has the new metadata.',
  'FENCED_LEADER_EPOCH.check':
    'If the error lasts, check that the sender still receives metadata, and whether the leader keeps changing.',

  'UNKNOWN_LEADER_EPOCH.meaning':
    'The request carries a newer leader epoch than the broker knows. The sender learned of a change before the broker did.',
  'UNKNOWN_LEADER_EPOCH.harm':
    'It is harmless for a moment around a leader change, because the sender retries.',
  'UNKNOWN_LEADER_EPOCH.check':
    'If the error lasts, check the connection between that broker and the controller.',

  'REPLICA_NOT_AVAILABLE.meaning':
    'A replica that the request concerns is not on a live broker, or not on the broker that was asked.',
  'REPLICA_NOT_AVAILABLE.harm':
    'It is harmless during a restart or a reassignment, as long as the partition has a leader.',
  'REPLICA_NOT_AVAILABLE.check':
    'Run kafka-topics.sh --describe --under-replicated-partitions to find the missing broker.',

  'COORDINATOR_NOT_AVAILABLE.meaning':
    'The group’s partition of __consumer_offsets has no leader or too few in-sync replicas, or the topic does not exist yet. For a transaction, the topic is __transaction_state.',
  'COORDINATOR_NOT_AVAILABLE.harm':
    'It is harmless for a few seconds around a restart. While it lasts, a consumer group can neither commit offsets nor rebalance, and a transaction cannot begin or end.',
  'COORDINATOR_NOT_AVAILABLE.check':
    'Describe that topic, and check its leaders, ISRs and replication factor. If the topic is missing, compare offsets.topic.replication.factor or transaction.state.log.replication.factor with the number of brokers.',

  'NOT_COORDINATOR.meaning':
    'The broker does not lead the partition of __consumer_offsets or __transaction_state that holds this client’s state.',
  'NOT_COORDINATOR.harm':
    'It is harmless around a leader change, because the client looks up the new coordinator.',
  'NOT_COORDINATOR.check':
    'If the error repeats, check whether the leaders of that topic keep changing.',

  'COORDINATOR_LOAD_IN_PROGRESS.meaning':
    'A broker has just become the coordinator, and is still reading the state from its partition of __consumer_offsets or __transaction_state.',
  'COORDINATOR_LOAD_IN_PROGRESS.harm':
    'It is harmless for a few seconds after a leader change, because the client retries.',
  'COORDINATOR_LOAD_IN_PROGRESS.check':
    'If loading takes minutes, check that partition’s size with kafka-log-dirs.sh, and that the log cleaner is running.',

  'GROUP_COORDINATOR_UNAVAILABLE.meaning':
    'The consumer lost contact with its group’s coordinator, which is the leader of one partition of __consumer_offsets.',
  'GROUP_COORDINATOR_UNAVAILABLE.harm':
    'It is harmless if “Discovered group coordinator” follows within seconds and the line does not repeat.',
  'GROUP_COORDINATOR_UNAVAILABLE.check':
    'Check whether the named broker is up, and whether every partition of __consumer_offsets has a leader.',

  'CONNECTION_FAILED.meaning':
    'A client or a broker could not connect to a node, or lost its connection. A negative node ID is a bootstrap address.',
  'CONNECTION_FAILED.harm':
    'It is harmless while one node restarts, as long as others take over its work. A client that reaches no broker can neither write nor read.',
  'CONNECTION_FAILED.check':
    'Check that the node is running. If it is, test its address from the host that logged the line, and compare the address and the security protocol with advertised.listeners.',

  'DISCONNECTING_AFTER_TIMEOUT.meaning':
    'The connection was open, but no response came in time. For example, the other node is frozen or overloaded, a write waits for a follower, or the network drops packets.',
  'DISCONNECTING_AFTER_TIMEOUT.harm':
    'The request waited for its whole timeout, and its outcome is unknown. If the sender is a follower, that fetcher replicated nothing meanwhile.',
  'DISCONNECTING_AFTER_TIMEOUT.check':
    'Check whether others timed out on the same node. If they did, look for a pause on that node. If they did not, test the network between the two.',

  'REQUEST_CANCELLED.meaning':
    'The connection to a node closed before the response to this request arrived.',
  'REQUEST_CANCELLED.harm':
    'It is harmless if that node is restarting and the sender’s retry succeeds.',
  'REQUEST_CANCELLED.check':
    'If the line has an elapsed time that reaches the request timeout, look for a pause on that node. Otherwise check whether the node stopped, or an earlier request timed out.',

  'FETCH_SESSION_ID_NOT_FOUND.meaning':
    'The broker no longer has the cached list of partitions for this fetcher, or the two disagree on its epoch. The fetcher sends the full list again.',
  'FETCH_SESSION_ID_NOT_FOUND.harm':
    'It is harmless now and then, and no record is lost. Constant evictions make fetches more expensive.',
  'FETCH_SESSION_ID_NOT_FOUND.check':
    'Compare the broker’s metric NumIncrementalFetchSessions with max.incremental.fetch.session.cache.slots.',

  'SHRINKING_ISR.meaning':
    'The leader proposes to remove followers that have not caught up for replica.lag.time.max.ms. The change counts only once the controller accepts it.',
  'SHRINKING_ISR.harm':
    'The change removes no record, but any acks=all writes waited for those followers until now. Such writes are rejected if fewer than min.insync.replicas members remain.',
  'SHRINKING_ISR.check':
    'If several leaders remove the same follower, check that follower. If one leader removes several followers, check that leader for a pause, a slow disk or a network fault. One removal does not show which side is at fault.',

  'ISR_UPDATED.meaning':
    'A change of the ISR that this leader proposed has been accepted. The line lists the new members, after a shrink or an expansion.',
  'ISR_UPDATED.harm':
    'It is harmless if the list has every replica. Otherwise the partition is under-replicated.',
  'ISR_UPDATED.check':
    'Compare the list with Replicas in the output of kafka-topics.sh --describe.',

  'EXPANDING_ISR.meaning':
    'A follower has caught up, and the leader adds it to the ISR. Newer versions log only “ISR updated”.',
  'EXPANDING_ISR.harm': 'The partition gains an in-sync replica.',
  'EXPANDING_ISR.check':
    'If this line alternates with “Shrinking ISR”, check the disk and the network of the follower that keeps leaving.',

  'FAILED_TO_ALTER_PARTITION.meaning':
    'The leader got an error for its change of the ISR. If the line says “Retrying”, the outcome is unknown, and the leader sends the change again. Otherwise the leader returns to the last confirmed ISR, or waits for new metadata.',
  'FAILED_TO_ALTER_PARTITION.harm':
    'It is harmless once, around a restart or an election. While a shrink keeps failing, acks=all writes wait for the lagging follower.',
  'FAILED_TO_ALTER_PARTITION.check':
    'Read the reason in the line. Check that a controller is active, and look for “Rejecting AlterPartition” in its log.',

  'CACHED_ZK_VERSION.meaning':
    'The leader could not write a new ISR to ZooKeeper, because the controller had changed the partition’s state in the meantime.',
  'CACHED_ZK_VERSION.harm':
    'It is harmless once. If it repeats, the broker has missed an update, and may act as a leader although it has been replaced.',
  'CACHED_ZK_VERSION.check':
    'Look for an expired ZooKeeper session on this broker, and check that the controller can reach the broker. A restart gives the broker the current state.',

  'OLDER_LEADER_EPOCH.meaning':
    'This follower stopped fetching the partition until it learns the new leader epoch from the controller. A line that ends in “marked as failed” follows.',
  'OLDER_LEADER_EPOCH.harm':
    'It is normal in a leader change or a shutdown. The follower resumes by itself when the metadata arrives.',
  'OLDER_LEADER_EPOCH.check':
    'If the follower stays out of the ISR, check its connection to the controller.',

  'PARTITION_MARKED_AS_FAILED.meaning':
    'This follower stopped fetching the partition, and tries again when it learns a new leader epoch. The line concerns only that partition.',
  'PARTITION_MARKED_AS_FAILED.harm':
    'It is normal after a line about an older epoch, in a leader change or a shutdown. After a storage error or an exception, the replica falls out of the ISR.',
  'PARTITION_MARKED_AS_FAILED.check':
    'Read the line before this one for the reason, and check that FailedPartitionsCount returns to 0.',

  'FETCH_REQUEST_FAILED.meaning':
    'A whole fetch request failed, usually because the connection closed or timed out. The follower or consumer tries again.',
  'FETCH_REQUEST_FAILED.harm':
    'It is harmless while that leader restarts. A follower that cannot fetch delays acks=all writes until it leaves the ISR.',
  'FETCH_REQUEST_FAILED.check':
    'Check whether the leader was up at that time. If only one follower fails, test the network between those two brokers.',

  'FETCH_ERROR_FOR_PARTITION.meaning':
    'The leader returned an error for one partition of a follower’s fetch. The follower waits, and tries that partition again.',
  'FETCH_ERROR_FOR_PARTITION.harm':
    'It is harmless if it ends with the next leader change. While it lasts, this replica copies nothing.',
  'FETCH_ERROR_FOR_PARTITION.check':
    'Read the exception on the next line. It describes a problem on the broker in leaderId.',

  'APPEND_FAILED.meaning':
    'The leader rejected a write to this partition. The exception on the next line gives the reason.',
  'APPEND_FAILED.harm': 'This attempt was not stored. The producer retries if the error allows it.',
  'APPEND_FAILED.check':
    'Look up the exception on the next line, such as NotEnoughReplicasException or OutOfOrderSequenceException.',

  'TRUNCATING_PARTITION.meaning':
    'A replica removes its records from this offset on, if it has any. A follower does this so that its log matches the leader’s.',
  'TRUNCATING_PARTITION.harm':
    'If the leader has every committed record, only uncommitted ones are removed, which can include records that were acknowledged with acks=1. Otherwise acks=all records are lost too.',
  'TRUNCATING_PARTITION.check':
    'Search for “Truncating to offset”, which means that records were removed, while “has no effect” means that none were. If some were, look for an unclean election or a leader that crashed. A missing “below high watermark” warning proves nothing, because a broker that crashed knows only its last checkpoint of the high watermark.',

  'TRUNCATION_HAS_NO_EFFECT.meaning':
    'A follower was about to truncate its log, and had no records at or after that offset. A largest offset of -1 means that the log is empty.',
  'TRUNCATION_HAS_NO_EFFECT.harm': 'No record was removed.',
  'TRUNCATION_HAS_NO_EFFECT.check':
    'Nothing needs checking, unless the log is empty although this broker should have the partition’s records.',

  'TRUNCATING_BELOW_HIGH_WATERMARK.meaning':
    'A follower removes records that it knew to be committed, because the new leader does not have them.',
  'TRUNCATING_BELOW_HIGH_WATERMARK.harm':
    'The records between the two offsets are lost, even if they were acknowledged with acks=all.',
  'TRUNCATING_BELOW_HIGH_WATERMARK.check':
    'Look for an unclean election, or a leader that restarted without part of its log. Copy the log of any replica that is still down before you start its broker.',

  'NON_MONOTONIC_HIGH_WATERMARK.meaning':
    'This replica’s high watermark moved back. A new leader starts from the value that it knew as a follower, which can be slightly behind.',
  'NON_MONOTONIC_HIGH_WATERMARK.harm':
    'It is harmless if the new leader has every committed record, because the high watermark then advances again.',
  'NON_MONOTONIC_HIGH_WATERMARK.check':
    'Check that the same partition has no unclean election at that time, and search its replicas’ logs for “Truncating to offset”. A missing “below high watermark” warning proves nothing, because a broker that crashed knows only its last checkpoint of the high watermark.',

  'RESET_FETCH_OFFSET.meaning':
    'A follower asked for an offset outside the leader’s log, and continues from an offset that the leader has.',
  'RESET_FETCH_OFFSET.harm':
    'It is harmless if the follower stays at its offset, or moves forward past deleted records. If it moves back, the leader lacks records that the follower had.',
  'RESET_FETCH_OFFSET.check':
    'Compare the two offsets. If the second is lower, look for an unclean election.',

  'LOG_TRUNCATION_NOT_ALLOWED.meaning':
    'In old versions, a follower stops its broker when the leader’s log is shorter than its own and unclean elections are disabled.',
  'LOG_TRUNCATION_NOT_ALLOWED.harm':
    'The broker is down, and the leader lacks records that this follower has.',
  'LOG_TRUNCATION_NOT_ALLOWED.check':
    'Copy this broker’s directory of the partition before you change anything, because it may hold the only copy of those records.',

  'LOG_DIRECTORY_FAILED.meaning':
    'An I/O error made the broker take a whole log directory offline, with any replicas in it. The error can come from missing permissions, a full disk or a broken one.',
  'LOG_DIRECTORY_FAILED.harm':
    'The directory stays offline until the broker restarts, even after a repair. The broker stops if this was its only working directory, or held the metadata log.',
  'LOG_DIRECTORY_FAILED.check': `${CHECK_DIRECTORY} Repair the directory, and restart the broker. ${REPLACE_DISK}`,

  'NO_SPACE_LEFT_ON_DEVICE.meaning':
    'The disk is full. If it holds a log directory, the broker treats that directory as failed, which takes its replicas offline.',
  'NO_SPACE_LEFT_ON_DEVICE.harm':
    'Retention does not run in an offline directory, so the space is not freed by itself. A broker without a working directory stops.',
  'NO_SPACE_LEFT_ON_DEVICE.check':
    'Check the free space and inodes of each path in log.dirs, on the other brokers too. Add space, and restart the broker. In KRaft, a new log directory first needs kafka-storage.sh format with --ignore-formatted.',

  'ALL_LOG_DIRECTORIES_FAILED.meaning':
    'The broker halts because it has no working log directory, or has lost one that it cannot run without.',
  'ALL_LOG_DIRECTORIES_FAILED.harm':
    'There is no controlled shutdown. Any partition that this broker led is unavailable until another replica is elected, or until the broker returns.',
  'ALL_LOG_DIRECTORIES_FAILED.check': `${CHECK_DIRECTORY} ${REPLACE_DISK}`,

  'REPLICA_IN_OFFLINE_DIRECTORY.meaning':
    'The broker cannot lead or follow this partition, because its replica is in a log directory that failed earlier.',
  'REPLICA_IN_OFFLINE_DIRECTORY.harm':
    'The partition has one replica fewer until the broker restarts with a working directory.',
  'REPLICA_IN_OFFLINE_DIRECTORY.check':
    'Search this broker’s log for “Stopping serving replicas”, and read the error before that line.',

  'NO_CLEAN_SHUTDOWN_FILE.meaning':
    'The log directory has no marker of a clean shutdown, so the broker checks any segments that may not have been flushed. A new, empty directory has no marker either.',
  'NO_CLEAN_SHUTDOWN_FILE.harm':
    'It costs only time if another in-sync replica stayed up. After a power failure, this broker may lack its latest records.',
  'NO_CLEAN_SHUTDOWN_FILE.check':
    'Unless the directory is new, find out what ended the process, such as a lack of memory or a shutdown timeout that is too short. Let the recovery finish.',

  'CORRUPTED_INDEX.meaning':
    'A segment’s index failed its check at startup, so the broker rebuilds the index from the segment.',
  'CORRUPTED_INDEX.harm': 'After a crash, it only delays the start. An index holds no records.',
  'CORRUPTED_INDEX.check':
    'If the broker had shut down cleanly, check the disk and the file system.',

  'INVALID_MESSAGES.meaning':
    'A batch of records failed its check, either in a fetch response or in a segment that the broker is recovering.',
  'INVALID_MESSAGES.harm':
    'A follower cannot get past a batch that is damaged on the leader. A recovering broker truncates its log at the damaged batch.',
  'INVALID_MESSAGES.check':
    'Run kafka-dump-log.sh on that segment on each replica, to find out which copies are damaged.',

  'INCONSISTENT_TOPIC_ID.meaning':
    'A broker’s log of the partition belongs to a topic with the same name but another ID. Usually, that replica is left over from an earlier topic, which was deleted and then created again.',
  'INCONSISTENT_TOPIC_ID.harm':
    'It is harmless for a moment while a topic is recreated. If the error lasts, the partition is not replicated between those brokers.',
  'INCONSISTENT_TOPIC_ID.check':
    'Compare the file partition.metadata in each replica’s directory with the TopicId from kafka-topics.sh --describe.',

  'INCONSISTENT_CLUSTER_ID.meaning':
    'The cluster ID that is stored in this node’s directories differs from the ID of the cluster that it tries to join.',
  'INCONSISTENT_CLUSTER_ID.harm': 'The node cannot join, so its replicas stay offline.',
  'INCONSISTENT_CLUSTER_ID.check':
    'Compare cluster.id in meta.properties on all nodes. Before you delete anything, check that the node uses the right volume, and the right controllers or ZooKeeper.',

  'BROKER_FENCED.meaning':
    'The controller got no heartbeat from the broker for broker.session.timeout.ms. It removes the broker from the ISRs, and elects other leaders where it can. Kafka 4.4 also logs this line after a clean shutdown, 9 s later by default.',
  'BROKER_FENCED.harm':
    'It is harmless if the broker had already shut down cleanly. Otherwise any partitions that it led may have been unavailable, and acks=all writes may have waited for it.',
  'BROKER_FENCED.check':
    'Read that broker’s log, and first look for a clean shutdown. Without one, a restart suggests a crash, a gap suggests a pause, and heartbeat errors point to the network or the controller.',

  'BROKER_UNFENCED.meaning':
    'The broker has caught up with the cluster’s metadata, and may join ISRs and lead again. Its replicas may still be behind.',
  'BROKER_UNFENCED.harm': 'This is a normal step of every start, and of the recovery from a pause.',
  'BROKER_UNFENCED.check':
    'Before you stop the next broker, wait until no partition is under-replicated.',

  'CONTROLLED_SHUTDOWN.meaning':
    'The broker was asked to stop. The controller first moves its leaderships and removes it from the ISRs, where another replica can take over.',
  'CONTROLLED_SHUTDOWN.harm':
    'It is harmless if every partition keeps at least min.insync.replicas other members in its ISR. The controller does not check that.',
  'CONTROLLED_SHUTDOWN.check':
    'Before each shutdown, run kafka-topics.sh --describe with --under-min-isr-partitions, which must list nothing, and with --at-min-isr-partitions, which must list no partition of that broker. The second filter omits partitions that are already below the minimum.',

  'HEARTBEAT_TIMED_OUT.meaning':
    'The broker could not get a heartbeat through to the active controller in time.',
  'HEARTBEAT_TIMED_OUT.harm':
    'It is harmless once, during a controller failover. An active controller fences the broker after broker.session.timeout.ms without heartbeats.',
  'HEARTBEAT_TIMED_OUT.check':
    'Run kafka-metadata-quorum.sh describe --status. If the quorum has a leader, test the connection from this broker to that controller.',

  'UNABLE_TO_REGISTER.meaning':
    'The starting broker could not register with an active controller. It stops after initial.broker.registration.timeout.ms.',
  'UNABLE_TO_REGISTER.harm': 'The broker serves nothing until it has registered.',
  'UNABLE_TO_REGISTER.check':
    'If the line names an error, look for it in the controller’s log. Otherwise check that a majority of the controllers is running, and that the broker has their addresses and the right security settings.',

  'DUPLICATE_BROKER_REGISTRATION.meaning':
    'The controller still has a valid session for another process with this broker ID, usually the one before a quick restart.',
  'DUPLICATE_BROKER_REGISTRATION.harm':
    'It is harmless if it ends within broker.session.timeout.ms, because the broker retries.',
  'DUPLICATE_BROKER_REGISTRATION.check':
    'If the error lasts, look for a second running process with the same node.id.',

  'STALE_BROKER_EPOCH.meaning':
    'The request carries a broker epoch that does not match the broker’s current registration.',
  'STALE_BROKER_EPOCH.harm':
    'It is harmless for a request that was in flight during a restart. A running broker that keeps getting this error is no longer the registered one.',
  'STALE_BROKER_EPOCH.check':
    'Look for a second process with the same broker ID, and check whether the broker was unregistered.',

  'INELIGIBLE_REPLICA.meaning':
    'The controller rejected a new ISR, because a member is fenced, is shutting down, or has restarted since the leader saw its fetch.',
  'INELIGIBLE_REPLICA.harm':
    'It is harmless around a restart. The leader keeps the previous ISR, and proposes the follower again later.',
  'INELIGIBLE_REPLICA.check':
    'If the error repeats, read the reason beside each ineligible replica in the controller’s log, and check that broker.',

  'UNCLEAN_LEADER_ELECTION.meaning':
    'In an unclean election, a replica that is not known to have every committed record becomes the leader. “UNCLEAN partition change” alone does not prove one. Kafka 4.4 logs it for every change while a partition is RECOVERING, and Kafka 3.8 when an added replica takes over after a reassignment.',
  'UNCLEAN_LEADER_ELECTION.harm':
    'After such an election, any committed records that the new leader lacks are lost, and the other replicas truncate them when they return. A line that changes no leader, or a metric of 0, shows no election.',
  'UNCLEAN_LEADER_ELECTION.check':
    'After such an election, back up the partition’s directory of every replica that is still down before you start its broker. Then check unclean.leader.election.enable, and whether someone forced the election. After crashes, Kafka can elect the last known leader without either.',

  'ELECTED_FROM_ELR.meaning':
    'The ISR had no member left that could lead, so the controller elected an eligible leader replica. Such a replica has every committed record.',
  'ELECTED_FROM_ELR.harm':
    'No committed record is lost, but acks=1 records may be. The ISR was smaller than min.insync.replicas before the election.',
  'ELECTED_FROM_ELR.check':
    'Find out why all ISR members were down at once, such as a rolling restart that did not wait.',

  'CONTROLLER_LOST_LEADERSHIP.meaning':
    'This controller is no longer the active one, because it stepped down or the quorum started another election.',
  'CONTROLLER_LOST_LEADERSHIP.harm':
    'It is harmless if another controller takes over within seconds. Without an active controller, no ISR and no leader can change.',
  'CONTROLLER_LOST_LEADERSHIP.check':
    'Run kafka-metadata-quorum.sh describe --status. If elections repeat, check the controllers for pauses, slow disks and network faults.',

  'NOT_CONTROLLER.meaning': 'The request reached a node that is not the active controller.',
  'NOT_CONTROLLER.harm':
    'It is harmless during a controller failover, because the sender looks up the new controller.',
  'NOT_CONTROLLER.check':
    'If the error lasts, check that ActiveControllerCount is 1 on exactly one node.',

  'ZOOKEEPER_SESSION_EXPIRED.meaning':
    'The broker lost contact with ZooKeeper. After zookeeper.session.timeout.ms, its session expires, and the controller treats the broker as dead.',
  'ZOOKEEPER_SESSION_EXPIRED.harm':
    'Once the session has expired, the broker loses its leaderships and leaves the ISRs. Records that it accepted with acks=1 meanwhile can be lost.',
  'ZOOKEEPER_SESSION_EXPIRED.check':
    'Look for a long pause in the broker’s garbage collection log. If several brokers were affected at once, check ZooKeeper and the network.',

  'BROKER_FAILURE_CALLBACK.meaning':
    'The registration of each listed broker has disappeared from ZooKeeper. Where it can, the controller elects other leaders and removes those brokers from the ISRs.',
  'BROKER_FAILURE_CALLBACK.harm':
    'It is harmless after a controlled shutdown. Otherwise the broker crashed, or its session expired.',
  'BROKER_FAILURE_CALLBACK.check': 'Read the named broker’s log just before this time.',

  'FAILED_TO_ELECT_LEADER.meaning':
    'The controller found no live ISR member that it could elect under the named strategy.',
  'FAILED_TO_ELECT_LEADER.harm':
    'It is harmless for a preferred election, because the current leader stays. Otherwise the partition is offline, or will be when its leader stops.',
  'FAILED_TO_ELECT_LEADER.check':
    'Describe the partition. If it has no leader, start the brokers that are listed in Isr. Otherwise bring back those that Isr lacks. An unclean election can lose records.',

  'CONTROLLER_MOVED.meaning':
    'A broker acted as the controller after another one had been elected, and its request was rejected.',
  'CONTROLLER_MOVED.harm':
    'It is harmless once, during a controller failover. The controller epoch protects the cluster from the former controller.',
  'CONTROLLER_MOVED.check':
    'If the controller moves often, look for expired ZooKeeper sessions on the former controllers.',

  'CONTROLLER_CANNOT_REACH_BROKER.meaning':
    'The controller cannot connect to a broker that is registered in ZooKeeper, so that broker learns of no leader changes.',
  'CONTROLLER_CANNOT_REACH_BROKER.harm':
    'It is harmless for a few seconds after that broker has stopped. A running broker keeps acting on stale metadata.',
  'CONTROLLER_CANNOT_REACH_BROKER.check':
    'Test the address in the line from the controller’s host, and compare it with the broker’s advertised.listeners.',

  'BROKER_ID_ALREADY_REGISTERED.meaning':
    'Another ZooKeeper session still holds this broker ID, usually that of the process before a crash.',
  'BROKER_ID_ALREADY_REGISTERED.harm':
    'The start fails. That is harmless if the next start succeeds, after zookeeper.session.timeout.ms.',
  'BROKER_ID_ALREADY_REGISTERED.check':
    'If the error lasts, look for a second running broker with the same broker.id.',

  'CONTROLLED_SHUTDOWN_FAILED.meaning':
    'The stopping broker could not hand over all of its leaderships. Either a partition has no other in-sync replica, or the controller did not respond.',
  'CONTROLLED_SHUTDOWN_FAILED.harm':
    'The shutdown is delayed. If the last attempt fails too, the broker stops anyway, and any partitions that it still leads become unavailable.',
  'CONTROLLED_SHUTDOWN_FAILED.check':
    'Run kafka-topics.sh --describe, and look for partitions whose ISR has only this broker.',

  'REASSIGNMENT_STILL_IN_PROGRESS.meaning':
    'The reassignment waits until any added replicas are in the ISR. If the replication factor falls, Kafka 4.4 also waits for every replica that stays. ZooKeeper controllers always do that, as does KRaft from 3.8 until the fix for KAFKA-19975.',
  'REASSIGNMENT_STILL_IN_PROGRESS.harm':
    'It is harmless while the new replicas are catching up. A reassignment has no timeout, so a broker that is down blocks it indefinitely.',
  'REASSIGNMENT_STILL_IN_PROGRESS.check':
    'Describe the partition, and find each broker that is in Replicas but in neither Isr nor Removing Replicas. If that broker is up, check the throttle.',

  'INVALID_REPLICATION_FACTOR.meaning':
    'A topic or partition could not be created. Its replication factor is below 1, or above the number of brokers that are known to be usable.',
  'INVALID_REPLICATION_FACTOR.harm':
    'It is harmless while the cluster is starting, if a later attempt succeeds. Until then, nothing can be written there.',
  'INVALID_REPLICATION_FACTOR.check':
    'If the line counts 0 brokers, or fewer than are running, check advertised.listeners and the connections between the brokers and the controller. Start any broker that is down. Change the factor only if it is below 1 or exceeds the cluster’s intended size. Internal topics take theirs from offsets.topic.replication.factor and transaction.state.log.replication.factor.',

  'INVALID_REPLICA_ASSIGNMENT.meaning':
    'The controller rejected a list of replicas, for example because it names an unknown broker, or one broker twice.',
  'INVALID_REPLICA_ASSIGNMENT.harm': 'The requested change was not made for that partition.',
  'INVALID_REPLICA_ASSIGNMENT.check':
    'Read the reason, if the line has one, and compare the assignment with the brokers’ IDs. kafka-broker-api-versions.sh lists only running brokers, so an ID that it omits may still be registered.',

  'PREFERRED_LEADER_NOT_AVAILABLE.meaning':
    'A preferred election failed, because the first broker in the list of replicas is down or not in the ISR.',
  'PREFERRED_LEADER_NOT_AVAILABLE.harm':
    'It is harmless if the partition has a leader, because that leader stays.',
  'PREFERRED_LEADER_NOT_AVAILABLE.check':
    'Wait until that broker is in the ISR, and run the election again.',

  'ELIGIBLE_LEADERS_NOT_AVAILABLE.meaning':
    'An unclean election was requested, but no replica of the partition is on a usable broker.',
  'ELIGIBLE_LEADERS_NOT_AVAILABLE.harm': 'The partition stays offline.',
  'ELIGIBLE_LEADERS_NOT_AVAILABLE.check': START_CANDIDATES,

  'ELECTION_NOT_NEEDED.meaning':
    'The preferred replica already leads, or an unclean election was requested for a partition that has a leader.',
  'ELECTION_NOT_NEEDED.harm': 'Nothing was changed.',
  'ELECTION_NOT_NEEDED.check':
    'To make another broker the leader, put it first in the list of replicas with a reassignment, and then run a preferred election.',

  'UNDER_REPLICATED_PARTITIONS.meaning':
    'This metric counts the partitions that the broker leads and whose ISR is smaller than their replication factor. The broker that reports them is often not the faulty one.',
  'UNDER_REPLICATED_PARTITIONS.harm':
    'A value above 0 is expected during a restart. Writes continue while the ISR has min.insync.replicas members, but fewer further failures are tolerated.',
  'UNDER_REPLICATED_PARTITIONS.check':
    'If any are counted, run kafka-topics.sh --describe --under-replicated-partitions, and find the broker that the ISRs lack.',

  'UNDER_MIN_ISR.meaning':
    'This metric counts the partitions that the broker leads and whose ISR has fewer members than min.insync.replicas. The leader’s log marks them with under-min-isr.',
  'UNDER_MIN_ISR.harm':
    'Only a count of 0 is harmless. Such a partition rejects acks=all writes. Since Kafka 3.7, its consumers also see no new records, even those written with acks=1.',
  'UNDER_MIN_ISR.check':
    'Run kafka-topics.sh --describe --under-min-isr-partitions. If it lists a partition, bring back the missing brokers, and do not stop any other. If no broker is missing, the minimum exceeds the replication factor.',

  'AT_MIN_ISR.meaning':
    'This metric counts the partitions that the broker leads and whose ISR has exactly min.insync.replicas members.',
  'AT_MIN_ISR.harm':
    'Above 0, those partitions still accept acks=all writes, but one more failure blocks them. A healthy topic whose replication factor equals its minimum is always counted.',
  'AT_MIN_ISR.check':
    'Run kafka-topics.sh --describe --at-min-isr-partitions, and do not stop any broker in those ISRs. That filter omits partitions below the minimum, so --under-min-isr-partitions must also list nothing before you stop a broker.',

  'OFFLINE_PARTITIONS.meaning':
    'This metric counts the partitions that have no leader, because no replica that is safe to elect is available.',
  'OFFLINE_PARTITIONS.harm':
    'Only a count of 0 is harmless. A partition without a leader accepts no writes, and its consumers get no new records.',
  'OFFLINE_PARTITIONS.check': `These steps apply only if a partition has no leader. ${START_CANDIDATES} Leave out a broker that has lost its disk: an ELR member that did not crash is elected without loss. If there is none, decide on an unclean election before the empty broker starts. An unclean election can lose records.`,

  'ISR_SHRINK_RATE.meaning':
    'This metric counts the shrinks that the broker proposed as a leader, and IsrExpandsPerSec its expansions. A removal by the controller is not counted.',
  'ISR_SHRINK_RATE.harm':
    'A rate of 0 is normal. One shrink and one expansion indicate a brief delay. If both keep rising, the ISR is flapping, and acks=all writes stall each time.',
  'ISR_SHRINK_RATE.check':
    'If the count keeps rising, find the broker that the “Shrinking ISR” lines have in common, and check its disks, network and garbage collection.',

  'OFFLINE_LOG_DIRECTORIES.meaning':
    'This metric counts the broker’s log directories that failed with an I/O error. OfflineReplicaCount counts its offline replicas.',
  'OFFLINE_LOG_DIRECTORIES.harm':
    'Only a count of 0 is harmless. A broker with a failed directory can look healthy, but any replicas there stay offline until it restarts.',
  'OFFLINE_LOG_DIRECTORIES.check': `If the value is above 0, run kafka-log-dirs.sh --describe to find the directory, repair it, and restart the broker. ${REPLACE_DISK}`,

  'ACTIVE_CONTROLLER_COUNT.meaning':
    'This metric is 1 on the active controller, and 0 on the other nodes. Its sum over the cluster should be 1.',
  'ACTIVE_CONTROLLER_COUNT.harm':
    'A sum other than 1 is harmless for a moment during a failover. While the sum is 0, no ISR and no leader can change, so any broker failure blocks writes.',
  'ACTIVE_CONTROLLER_COUNT.check':
    'Add up the values of all nodes. If the sum is not 1, check that a majority of the controllers, or of the ZooKeeper servers, is running and connected.',

  'FENCED_BROKER_COUNT.meaning':
    'This metric counts the registered brokers that are down, still starting, or out of contact with the controller.',
  'FENCED_BROKER_COUNT.harm':
    'A value above 0 is expected during a restart. A broker that was removed for good is counted until it is unregistered.',
  'FENCED_BROKER_COUNT.check':
    'If the value stays above 0, check which brokers are not running, and search the controller’s log for “Fencing broker”.',

  'PREFERRED_REPLICA_IMBALANCE.meaning':
    'This metric counts the partitions that are not led by the first broker in their list of replicas.',
  'PREFERRED_REPLICA_IMBALANCE.harm':
    'A value above 0 is expected after a restart, and only makes the load uneven. By default, the controller moves leaders back every five minutes.',
  'PREFERRED_REPLICA_IMBALANCE.check':
    'If the value stays above 0, check that the preferred replicas are in the ISR, and that auto.leader.rebalance.enable is true.',

  'REPLICA_MAX_LAG.meaning':
    'This metric is the largest number of records by which a follower on this broker was behind, as of its last fetch response.',
  'REPLICA_MAX_LAG.harm':
    'It is harmless while it falls after a restart or during a reassignment. A value of 0 proves nothing, because a follower that cannot fetch does not update it.',
  'REPLICA_MAX_LAG.check':
    'If the value grows, check this broker’s disks and network, and any replication throttle.',

  'LISTENER_NOT_FOUND.meaning':
    'The broker that the client asked knows no address of the partition’s leader for the listener that the client uses. Either the leader lacks that listener, or it is down or still starting.',
  'LISTENER_NOT_FOUND.harm':
    'It is harmless for a moment while a broker restarts or a listener is added. While it lasts, the client cannot reach that leader.',
  'LISTENER_NOT_FOUND.check':
    'Describe the topic, and check that each leader is a running broker that has kept its ID. Then check that every broker has the same listener names in advertised.listeners.',

  'NODE_ASSIGNMENT_TIMED_OUT.meaning':
    'An admin client, such as one of Kafka’s tools, found no usable node for its request in time. The message is not about the assignment of replicas.',
  'NODE_ASSIGNMENT_TIMED_OUT.harm':
    'The call failed, so it shows nothing about the partitions. The cluster may be down, or only unreachable from this client. A request for one broker also fails in this way while that broker is down.',
  'NODE_ASSIGNMENT_TIMED_OUT.check':
    'Check that the brokers are running. From the client’s host, test the bootstrap address and the addresses in advertised.listeners. If the listener uses TLS or SASL, give the tool those settings with --command-config. If kafka-reassign-partitions.sh --throttle fails while it moves replicas off a dead broker, it has tried to configure that broker, and nothing has moved. Use kafka-configs.sh to set the throttled rates on the live brokers and the throttled replicas on the topics, and execute the plan without --throttle.',

  'NO_META_PROPERTIES.meaning':
    'A KRaft node found no readable meta.properties in a log directory. The directory has not been formatted, cannot be read, or is not the one with the node’s data.',
  'NO_META_PROPERTIES.harm': 'The node does not start.',
  'NO_META_PROPERTIES.check': `If the directory should have data, do not format it: check its mount, its permissions and log.dirs. A new cluster needs kafka-storage.sh format on every node, with the same cluster ID. ${REPLACE_DISK}`,

  offsetsTopic:
    'Consumer groups keep their offsets in __consumer_offsets. While a partition of that topic is missing or cannot be written, its groups can neither commit offsets nor rebalance, whichever topics they read.',
  transactionTopic:
    'Transactions keep their state in __transaction_state, whose minimum ISR comes from transaction.state.log.min.isr. While a partition of that topic is missing or cannot be written, its transactions cannot begin or end.',
  metadataLog:
    '__cluster_metadata is the controllers’ log. It has no ISR and no producers’ records, so check it with kafka-metadata-quorum.sh describe --status instead.',
});
