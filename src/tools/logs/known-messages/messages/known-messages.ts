import { messages } from '../../../../i18n/messages';

const START_CANDIDATES =
  'Run kafka-topics.sh --describe --unavailable-partitions. After crashes, copy the partition’s directory on every replica, because the last leader can be elected even if it has lost records. Then start every broker that is listed in Isr, Elr or LastKnownElr, in that order.';
const REPLACE_DISK =
  'Replace a disk only if its partitions have leaders on other brokers. In KRaft, format the new disk before the restart, or the broker exits: run kafka-storage.sh format --cluster-id ID --config server.properties --ignore-formatted, with the existing cluster’s ID. If the node is also a controller, first check that the other controllers are caught up, and add --no-initial-controllers unless controller.quorum.voters is set.';

/** For each entry of the table: what it means, why or when it is harmless, and what to check first. */
export const knownMessages = messages('known-messages', {
  'NOT_ENOUGH_REPLICAS.meaning':
    'The leader rejected an acks=all write because the ISR has fewer members than min.insync.replicas. This attempt appended nothing.',
  'NOT_ENOUGH_REPLICAS.harm':
    'Every acks=all write to the partition fails until the ISR is large enough. Producers retry until delivery.timeout.ms has passed.',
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
    'It is harmless for a few seconds around a restart or an election, because the client refreshes its metadata and retries.',
  'NOT_LEADER_OR_FOLLOWER.check':
    'If the error lasts, check that the partition has a leader, and that each address in advertised.listeners reaches only its own broker.',

  'LEADER_NOT_AVAILABLE.meaning':
    'The broker that the client asked knows no live leader for the partition.',
  'LEADER_NOT_AVAILABLE.harm':
    'It is harmless for a moment while a topic is created or a leader is elected. If the error lasts, the partition is offline.',
  'LEADER_NOT_AVAILABLE.check': START_CANDIDATES,

  'REQUEST_TIMED_OUT.meaning':
    'The request did not complete in time. For an acks=all write or an offset commit, either an ISR member did not fetch the record, or the leader did not respond.',
  'REQUEST_TIMED_OUT.harm':
    'It costs only time if an idempotent producer’s retry succeeds. The record may be stored despite the error, so other retries can duplicate it.',
  'REQUEST_TIMED_OUT.check':
    'Look for “Shrinking ISR” in the leader’s log at that time. The line names the follower for which the write waited.',

  'EXPIRING_RECORDS.meaning':
    'The producer gave up on records that were not acknowledged within delivery.timeout.ms. This error hides the reason why the attempts failed.',
  'EXPIRING_RECORDS.harm':
    'The producer does not send these records again. A record that was already sent may or may not be stored.',
  'EXPIRING_RECORDS.check':
    'Read the producer’s earlier warnings for the same partition, such as NOT_ENOUGH_REPLICAS. If there are none, check that the partition has a leader which the producer can reach.',

  'NETWORK_EXCEPTION.meaning':
    'The connection closed while a request was in flight, so the client cannot tell whether the broker handled the request.',
  'NETWORK_EXCEPTION.harm':
    'It is harmless if the retry succeeds and the producer is idempotent. Otherwise the retry can duplicate a record.',
  'NETWORK_EXCEPTION.check':
    'Check whether that broker stopped at that time. If it did not, check the proxies and firewalls in between.',

  'KAFKA_STORAGE_ERROR.meaning':
    'The broker’s replica of the partition is in a log directory that has failed.',
  'KAFKA_STORAGE_ERROR.harm':
    'Clients recover once another replica leads, but the failed replica stays offline until its broker restarts.',
  'KAFKA_STORAGE_ERROR.check':
    'Run kafka-log-dirs.sh --describe to find the directory, and read the first IOException in that broker’s log.',

  'OUT_OF_ORDER_SEQUENCE_NUMBER.meaning':
    'An idempotent producer’s batch does not follow the last batch that the leader has from that producer.',
  'OUT_OF_ORDER_SEQUENCE_NUMBER.harm':
    'It is harmless when an earlier batch failed and is being retried. If the missing batches were acknowledged, their records are lost.',
  'OUT_OF_ORDER_SEQUENCE_NUMBER.check':
    'Look for an unclean election or a truncation of this partition just before the error.',

  'UNKNOWN_PRODUCER_ID.meaning':
    'The leader has no state for this idempotent producer, so it cannot check the batch’s sequence number.',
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
    'The producer waited max.block.ms for the topic’s metadata. Either it reached no broker, or the topic or partition does not exist.',
  'TOPIC_NOT_PRESENT_IN_METADATA.harm': 'The record was not sent.',
  'TOPIC_NOT_PRESENT_IN_METADATA.check':
    'From the producer’s host and with its security settings, run kafka-topics.sh --describe against its bootstrap.servers.',

  'OFFSET_OUT_OF_RANGE.meaning':
    'The requested offset is before the start of the log or after its end. Either retention deleted the records, or a new leader has a shorter log.',
  'OFFSET_OUT_OF_RANGE.harm':
    'It is harmless only if the consumer may skip or repeat records, because auto.offset.reset decides where the consumer continues.',
  'OFFSET_OUT_OF_RANGE.check':
    'Compare the offset with the earliest and the latest offset from kafka-get-offsets.sh. An offset after the end suggests lost records or a recreated topic.',

  'TRUNCATION_DETECTED.meaning':
    'The consumer has read records that the new leader does not have. With a reset policy, it returns to the offset where the logs diverge.',
  'TRUNCATION_DETECTED.harm':
    'Committed records were lost, and their offsets are reused for other records.',
  'TRUNCATION_DETECTED.check':
    'Look for an unclean election in the controller’s log, or for a leader that crashed and was elected again. The two offsets in the line give the range that was lost.',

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
    'It is harmless for a few seconds around a restart. While it lasts, the group can neither commit offsets nor rebalance.',
  'COORDINATOR_NOT_AVAILABLE.check':
    'Describe __consumer_offsets, and check its leaders, ISRs and replication factor. If the topic is missing, compare offsets.topic.replication.factor with the number of brokers.',

  'NOT_COORDINATOR.meaning':
    'The broker does not lead the partition of __consumer_offsets or __transaction_state that holds this client’s state.',
  'NOT_COORDINATOR.harm':
    'It is harmless around a leader change, because the client looks up the new coordinator.',
  'NOT_COORDINATOR.check':
    'If the error repeats, check whether the leaders of __consumer_offsets keep changing.',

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
    'A client or a broker could not connect to the named node. A negative node ID is an entry of bootstrap.servers.',
  'CONNECTION_FAILED.harm':
    'It is harmless while that broker restarts, as long as its partitions have other leaders.',
  'CONNECTION_FAILED.check':
    'Check that the broker is running. If it is, test the address in the line from the host that logged it, and compare the address with advertised.listeners.',

  'DISCONNECTING_AFTER_TIMEOUT.meaning':
    'The connection was open, but no response came in time. The other node is frozen or overloaded, or the network drops packets.',
  'DISCONNECTING_AFTER_TIMEOUT.harm':
    'The request waited for the whole timeout, which is 30 s by default. A follower replicates nothing from that leader meanwhile.',
  'DISCONNECTING_AFTER_TIMEOUT.check':
    'Check whether others timed out on the same node. If they did, look for a pause on that node. If they did not, test the network between the two.',

  'REQUEST_CANCELLED.meaning':
    'The connection to a node closed before the response to this request arrived.',
  'REQUEST_CANCELLED.harm':
    'It is harmless when that broker is restarting, because the sender retries.',
  'REQUEST_CANCELLED.check':
    'Compare the elapsed time with the request timeout. If the time is as long, the node did not respond. If it is shorter, the connection was closed.',

  'FETCH_SESSION_ID_NOT_FOUND.meaning':
    'The broker no longer has the cached list of partitions for this fetcher, or the two disagree on its epoch. The fetcher sends the full list again.',
  'FETCH_SESSION_ID_NOT_FOUND.harm':
    'It is harmless now and then, and no record is lost. Constant evictions make fetches more expensive.',
  'FETCH_SESSION_ID_NOT_FOUND.check':
    'Compare the broker’s metric NumIncrementalFetchSessions with max.incremental.fetch.session.cache.slots.',

  'SHRINKING_ISR.meaning':
    'The leader proposes to remove followers that have not caught up for replica.lag.time.max.ms. The change counts only once the controller accepts it.',
  'SHRINKING_ISR.harm':
    'No record is lost, but acks=all writes waited for those followers until now. Writes are rejected if fewer than min.insync.replicas members remain.',
  'SHRINKING_ISR.check':
    'If several leaders remove the same follower, check that follower. If one leader removes all of its followers, check that leader for a pause or a slow disk.',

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
    'The controller did not accept the leader’s change of the ISR. Often the partition changed first, so the proposal was out of date.',
  'FAILED_TO_ALTER_PARTITION.harm':
    'It is harmless once, around a restart or an election. While a shrink keeps failing, acks=all writes wait for the lagging follower.',
  'FAILED_TO_ALTER_PARTITION.check':
    'Read the reason in the line, and look for “Rejecting AlterPartition” in the controller’s log.',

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
    'This follower stopped fetching the partition, and resumes when it learns a new leader epoch. Its other partitions continue.',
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
    'A follower removes any records from this offset on, so that its log matches the leader’s. This is how a replica recovers after a leader change.',
  'TRUNCATING_PARTITION.harm':
    'After a clean election, only uncommitted records are removed. They can still include records that were acknowledged with acks=1.',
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
    'It is harmless after a clean election, because no record is removed and the high watermark advances again.',
  'NON_MONOTONIC_HIGH_WATERMARK.check':
    'Check that the same partition has no unclean election at that time, and search its replicas’ logs for “Truncating to offset”. A missing “below high watermark” warning proves nothing, because a broker that crashed knows only its last checkpoint of the high watermark.',

  'RESET_FETCH_OFFSET.meaning':
    'A follower asked for an offset outside the leader’s log, and continues from an offset that the leader has.',
  'RESET_FETCH_OFFSET.harm':
    'It is harmless if the follower moves forward, past records that retention deleted. If it moves back, the leader lacks records that the follower had.',
  'RESET_FETCH_OFFSET.check':
    'Compare the two offsets. If the second is lower, look for an unclean election.',

  'LOG_TRUNCATION_NOT_ALLOWED.meaning':
    'In old versions, a follower stops its broker when the leader’s log is shorter than its own and unclean elections are disabled.',
  'LOG_TRUNCATION_NOT_ALLOWED.harm':
    'The broker is down, and the leader lacks records that this follower has.',
  'LOG_TRUNCATION_NOT_ALLOWED.check':
    'Copy this broker’s directory of the partition before you change anything, because it may hold the only copy of those records.',

  'LOG_DIRECTORY_FAILED.meaning':
    'An I/O error made the broker take a whole log directory offline, with every replica in it. The broker’s other directories keep working.',
  'LOG_DIRECTORY_FAILED.harm':
    'Those replicas stay offline until the broker restarts, even after a repair. A broker without a working directory stops.',
  'LOG_DIRECTORY_FAILED.check': `Read the IOException below the first error, which tells a full disk from a broken one. Repair the directory, and restart the broker. ${REPLACE_DISK}`,

  'NO_SPACE_LEFT_ON_DEVICE.meaning':
    'The disk is full. If it holds a log directory, the broker treats that directory as failed, which takes its replicas offline.',
  'NO_SPACE_LEFT_ON_DEVICE.harm':
    'Retention does not run in an offline directory, so the space is not freed by itself. A broker without a working directory stops.',
  'NO_SPACE_LEFT_ON_DEVICE.check':
    'Check the free space and inodes of each path in log.dirs, on the other brokers too. Add space, and restart the broker. In KRaft, a new log directory first needs kafka-storage.sh format with --ignore-formatted.',

  'ALL_LOG_DIRECTORIES_FAILED.meaning':
    'The broker halts because it has no working log directory, or has lost one that it cannot run without.',
  'ALL_LOG_DIRECTORIES_FAILED.harm':
    'There is no controlled shutdown, so the partitions that this broker led are unavailable until the controller notices.',
  'ALL_LOG_DIRECTORIES_FAILED.check': `Read the first IOException before this line. Check the directory’s free space, mount and permissions. ${REPLACE_DISK}`,

  'REPLICA_IN_OFFLINE_DIRECTORY.meaning':
    'The broker cannot lead or follow this partition, because its replica is in a log directory that failed earlier.',
  'REPLICA_IN_OFFLINE_DIRECTORY.harm':
    'The partition has one replica fewer until the broker restarts with a working directory.',
  'REPLICA_IN_OFFLINE_DIRECTORY.check':
    'Search this broker’s log for “Stopping serving replicas”, and read the error before that line.',

  'NO_CLEAN_SHUTDOWN_FILE.meaning':
    'The broker did not close this log directory cleanly, so it checks every segment that may not have been flushed before it starts.',
  'NO_CLEAN_SHUTDOWN_FILE.harm':
    'It costs only time if another in-sync replica stayed up. After a power failure, this broker may lack its latest records.',
  'NO_CLEAN_SHUTDOWN_FILE.check':
    'Find out what ended the process, such as a lack of memory or a shutdown timeout that is too short. Let the recovery finish.',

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
    'A broker’s log of the partition belongs to a topic with the same name but another ID.',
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
    'The controller got no heartbeat from the broker for broker.session.timeout.ms. It removes the broker from the ISRs, and elects other leaders where it can.',
  'BROKER_FENCED.harm':
    'Unless the broker had already shut down cleanly, its partitions were unavailable or waited for it until now. They now have one replica fewer.',
  'BROKER_FENCED.check':
    'Read that broker’s log. A restart suggests a crash, a gap without a restart means a pause, and heartbeat errors point to the network.',

  'BROKER_UNFENCED.meaning':
    'The broker has caught up with the cluster’s metadata, and may join ISRs and lead again. Its replicas may still be behind.',
  'BROKER_UNFENCED.harm': 'This is a normal step of every start, and of the recovery from a pause.',
  'BROKER_UNFENCED.check':
    'Before you stop the next broker, wait until no partition is under-replicated.',

  'CONTROLLED_SHUTDOWN.meaning':
    'The broker was asked to stop. The controller moves its leaderships and removes it from the ISRs first.',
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
    'Check that a majority of the controllers is running, and that the broker has their addresses and the right security settings.',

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
  'INELIGIBLE_REPLICA.check': 'If the error repeats, find out why the named broker stays fenced.',

  'UNCLEAN_LEADER_ELECTION.meaning':
    'A replica from outside the ISR became the leader. Kafka 3.8 also logs “UNCLEAN partition change”, without any loss, when a reassignment completes and the added replica takes over.',
  'UNCLEAN_LEADER_ELECTION.harm':
    'Any committed records that the new leader lacks are lost. The other replicas truncate them when they return.',
  'UNCLEAN_LEADER_ELECTION.check':
    'Copy the partition’s directory on every replica that is still down before you start its broker. Then check unclean.leader.election.enable, and whether someone forced the election. After crashes, Kafka can elect the last known leader without either.',

  'ELECTED_FROM_ELR.meaning':
    'The ISR had no member left that could lead, so the controller elected an eligible leader replica. Such a replica has every committed record.',
  'ELECTED_FROM_ELR.harm':
    'No committed record is lost, but acks=1 records may be. The partition was below min.insync.replicas, and may have been offline.',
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
    'The broker’s registration has disappeared from ZooKeeper. The controller elects other leaders, and removes the broker from the ISRs.',
  'BROKER_FAILURE_CALLBACK.harm':
    'It is harmless after a controlled shutdown. Otherwise the broker crashed, or its session expired.',
  'BROKER_FAILURE_CALLBACK.check': 'Read the named broker’s log just before this time.',

  'FAILED_TO_ELECT_LEADER.meaning':
    'The controller found no live ISR member that it could elect under the named strategy.',
  'FAILED_TO_ELECT_LEADER.harm':
    'It is harmless for a preferred election, because the current leader stays. Otherwise the partition is offline, or will be when its leader stops.',
  'FAILED_TO_ELECT_LEADER.check':
    'Describe the partition, and start the broker that is listed in Isr. An unclean election can lose records.',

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
    'After its last attempt, the broker stops anyway, and the partitions that it still leads become unavailable.',
  'CONTROLLED_SHUTDOWN_FAILED.check':
    'Run kafka-topics.sh --describe, and look for partitions whose ISR has only this broker.',

  'REASSIGNMENT_STILL_IN_PROGRESS.meaning':
    'The reassignment waits until every added replica is in the ISR. With ZooKeeper, and with KRaft from 3.8 until the fix for KAFKA-19975, it also waits for every replica that stays.',
  'REASSIGNMENT_STILL_IN_PROGRESS.harm':
    'It is harmless while the new replicas are catching up. A reassignment has no timeout, so a broker that is down blocks it indefinitely.',
  'REASSIGNMENT_STILL_IN_PROGRESS.check':
    'Describe the partition, and find each broker that is in Replicas but in neither Isr nor Removing Replicas. If that broker is up, check the throttle.',

  'INVALID_REPLICATION_FACTOR.meaning':
    'A topic could not be created, usually because it asks for more replicas than there are brokers.',
  'INVALID_REPLICATION_FACTOR.harm':
    'The topic does not exist. If the topic is __consumer_offsets, no consumer group can work.',
  'INVALID_REPLICATION_FACTOR.check':
    'Count the running brokers. On a single broker for development, set offsets.topic.replication.factor to 1.',

  'INVALID_REPLICA_ASSIGNMENT.meaning':
    'The controller rejected a list of replicas, for example because it names an unknown broker, or one broker twice.',
  'INVALID_REPLICA_ASSIGNMENT.harm': 'The requested change was not made for that partition.',
  'INVALID_REPLICA_ASSIGNMENT.check':
    'Compare the IDs in the assignment with those from kafka-broker-api-versions.sh.',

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
    'Run kafka-topics.sh --describe --under-replicated-partitions, and find the broker that the ISRs lack.',

  'UNDER_MIN_ISR.meaning':
    'This metric counts the partitions that the broker leads and whose ISR has fewer members than min.insync.replicas. The leader’s log marks them with under-min-isr.',
  'UNDER_MIN_ISR.harm':
    'Above 0, acks=all writes are rejected. Since Kafka 3.7, consumers also see no new records, even those written with acks=1.',
  'UNDER_MIN_ISR.check':
    'Run kafka-topics.sh --describe --under-min-isr-partitions, and bring back the missing brokers. Do not stop any other broker.',

  'AT_MIN_ISR.meaning':
    'This metric counts the partitions that the broker leads and whose ISR has exactly min.insync.replicas members.',
  'AT_MIN_ISR.harm':
    'Writes still succeed, but one more failure blocks them. A topic whose replication factor equals its minimum is always counted.',
  'AT_MIN_ISR.check':
    'Run kafka-topics.sh --describe --at-min-isr-partitions, and do not stop any broker in those ISRs. That filter omits partitions below the minimum, so --under-min-isr-partitions must also list nothing before you stop a broker.',

  'OFFLINE_PARTITIONS.meaning':
    'This metric counts the partitions that have no leader, because no replica that is safe to elect is available.',
  'OFFLINE_PARTITIONS.harm':
    'Above 0, those partitions accept no writes, and consumers cannot read from a leader.',
  'OFFLINE_PARTITIONS.check': `${START_CANDIDATES} An unclean election can lose records.`,

  'ISR_SHRINK_RATE.meaning':
    'This metric counts the shrinks that the broker proposed as a leader, and IsrExpandsPerSec its expansions. A removal by the controller is not counted.',
  'ISR_SHRINK_RATE.harm':
    'One shrink and one expansion indicate a brief delay. If both keep rising, the ISR is flapping, and acks=all writes stall each time.',
  'ISR_SHRINK_RATE.check':
    'Find the broker that the “Shrinking ISR” lines have in common, and check its disks, network and garbage collection.',

  'OFFLINE_LOG_DIRECTORIES.meaning':
    'This metric counts the broker’s log directories that failed with an I/O error. OfflineReplicaCount counts its offline replicas.',
  'OFFLINE_LOG_DIRECTORIES.harm':
    'Above 0, the broker looks healthy, but the replicas in those directories stay offline until it restarts.',
  'OFFLINE_LOG_DIRECTORIES.check': `Run kafka-log-dirs.sh --describe to find the directory, repair it, and restart the broker. ${REPLACE_DISK}`,

  'ACTIVE_CONTROLLER_COUNT.meaning':
    'This metric is 1 on the active controller, and 0 on the other nodes. Its sum over the cluster should be 1.',
  'ACTIVE_CONTROLLER_COUNT.harm':
    'A sum other than 1 is harmless for a moment during a failover. While the sum is 0, no ISR and no leader can change, so any broker failure blocks writes.',
  'ACTIVE_CONTROLLER_COUNT.check':
    'Check that a majority of the controllers, or of the ZooKeeper servers, is running and connected.',

  'FENCED_BROKER_COUNT.meaning':
    'This metric counts the registered brokers that are down, still starting, or out of contact with the controller.',
  'FENCED_BROKER_COUNT.harm':
    'A value above 0 is expected during a restart. A broker that was removed for good is counted until it is unregistered.',
  'FENCED_BROKER_COUNT.check':
    'Search the controller’s log for “Fencing broker”, and check the broker that it names.',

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
});
