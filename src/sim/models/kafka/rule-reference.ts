import type { RuleReference } from '../common/rule-reference';

/**
 * The id, statement and sources of every rule of the Apache Kafka model. The rules page, docs/reference/rules.md and the
 * lists at the top of the model's files are built from this table, so run `npm run reference` after a change.
 */
export const kafkaRules = {
  title: 'Apache Kafka',
  introduction:
    'These rules describe Apache Kafka 4.4 with KRaft and eligible leader replicas. Scenarios about older versions switch single rules off. The sources are classes and methods of Kafka, KIPs and JIRA tickets.',
  sections: {
    'Produce requests': {
      'PR-1': {
        statement:
          'A produce request has no leader epoch, so a producer never receives FENCED_LEADER_EPOCH or UNKNOWN_LEADER_EPOCH. A NOT_LEADER_OR_FOLLOWER response names the leader that the broker knows.',
        sources: ['KafkaApis.handleProduceRequest', 'KIP-951'],
      },
      'PR-2': {
        statement:
          'A broker checks that it knows the partition, that acks is valid, that it is the leader, that the ISR is large enough, and that the producer’s sequence fits. The first check that fails decides the error, and nothing is written.',
        sources: ['ReplicaManager.appendRecords', 'Partition.appendRecordsToLeader'],
      },
      'PR-2.2': {
        statement:
          'A produce request whose acks is not 0, 1 or all is rejected with INVALID_REQUIRED_ACKS.',
        sources: ['ReplicaManager.appendRecords'],
      },
      'PR-2.3': {
        statement:
          'A broker whose metadata does not contain the partition rejects requests for it with UNKNOWN_TOPIC_OR_PARTITION. A broker that knows the partition but is not one of its replicas responds with NOT_LEADER_OR_FOLLOWER.',
        sources: ['KafkaApis.handleProduceRequest', 'ReplicaManager.getPartitionOrError'],
      },
      'PR-2.4': {
        statement:
          'A broker that is not the leader rejects a produce request with NOT_LEADER_OR_FOLLOWER. The broker decides this from its own state, which can be out of date.',
        sources: ['Partition.appendRecordsToLeader'],
      },
      'PR-2.5': {
        statement:
          'The leader rejects an acks=all request with NOT_ENOUGH_REPLICAS, and writes nothing, if the committed ISR is smaller than min.insync.replicas. The setting is capped at the replication factor. Requests with acks=0 or acks=1 skip this check.',
        sources: ['Partition.appendRecordsToLeader'],
      },
      'PR-3': {
        statement:
          'The leader appends the batch at its log end offset and stamps it with the current leader epoch. It updates its leader epoch cache and producer state, then checks whether the high watermark can advance.',
        sources: ['Partition.appendRecordsToLeader', 'UnifiedLog.append'],
      },
      'PR-4': {
        statement:
          'After an append, the leader completes the follower fetches that wait for data. If the high watermark advanced, the leader also checks the waiting acks=all requests.',
        sources: ['ReplicaManager.addCompletePurgatoryAction'],
      },
      'PR-5': {
        statement:
          'The broker sends no response to a request with acks=0. If the append fails, the broker closes the connection, which is the only sign that the producer gets.',
        sources: ['KafkaApis.handleProduceRequest'],
      },
      'PR-6': {
        statement:
          'The leader acknowledges an acks=1 request as soon as the batch is in its own log. The records may not be replicated or visible to consumers yet.',
        sources: ['ReplicaManager.appendRecords'],
      },
      'PR-7': {
        statement:
          'An acks=all request waits in the purgatory until the high watermark reaches the end of its batch. A duplicate waits for the end of the original batch.',
        sources: ['ReplicaManager.appendRecords', 'DelayedProduce'],
      },
      'PR-8': {
        statement:
          'A waiting request succeeds once the high watermark reaches the end of its batch, provided that the maximal ISR still satisfies min.insync.replicas. With a smaller ISR it fails with NOT_ENOUGH_REPLICAS_AFTER_APPEND. If its timeout comes first, it fails with REQUEST_TIMED_OUT, and the batch stays in the log.',
        sources: ['DelayedProduce.tryComplete', 'Partition.checkEnoughReplicasReachOffset'],
      },
      'PR-9': {
        statement:
          'Since Kafka 3.7, the high watermark does not advance below min.insync.replicas, so a waiting request times out unless the ISR recovers. NOT_ENOUGH_REPLICAS_AFTER_APPEND then needs a race between broker threads, which the model does not have. Before 3.7, that error was the usual outcome.',
        sources: ['Partition.maybeIncrementLeaderHW', 'KAFKA-15583'],
      },
      'PR-10': {
        statement:
          'When a broker learns that it is no longer the leader, its waiting produce requests fail with NOT_LEADER_OR_FOLLOWER. Their records stay in its log until it truncates.',
        sources: ['ReplicaManager.applyLocalFollowersDelta'],
      },
      'PR-11': {
        statement:
          'A leader that has been replaced keeps accepting writes until the new metadata reaches it. It acknowledges acks=1 records that it will later truncate. It cannot complete acks=all requests once a member of its ISR follows the new leader.',
        sources: ['Partition.appendRecordsToLeader'],
      },
    },
    'Idempotent producers': {
      'ID-1': {
        statement:
          'A batch without a producer id is appended without any check for duplicates or order.',
        sources: ['ProducerStateManager', 'KIP-98'],
      },
      'ID-2': {
        statement:
          'A batch with the same producer epoch and sequence range as one of the producer’s last five batches is a duplicate. The leader writes nothing and responds with the original offsets.',
        sources: ['ProducerStateEntry.findDuplicateBatch'],
      },
      'ID-3': {
        statement:
          'A batch whose producer epoch is lower than the stored one is rejected with INVALID_PRODUCER_EPOCH.',
        sources: ['ProducerAppendInfo.checkProducerEpoch'],
      },
      'ID-4': {
        statement:
          'The first batch of a higher producer epoch must start at sequence 0. Otherwise it is rejected with OUT_OF_ORDER_SEQUENCE_NUMBER.',
        sources: ['ProducerAppendInfo.checkSequence'],
      },
      'ID-5': {
        statement:
          'Within a producer epoch, the leader accepts the batch whose first sequence number follows the last one stored. Sequence numbers wrap to 0 after 2,147,483,647.',
        sources: ['ProducerAppendInfo.checkSequence'],
      },
      'ID-6': {
        statement:
          'Within a producer epoch, a batch that is neither a duplicate nor the next in sequence is rejected with OUT_OF_ORDER_SEQUENCE_NUMBER.',
        sources: ['ProducerAppendInfo.checkSequence'],
      },
      'ID-7': {
        statement:
          'If the leader has no state for a producer id, it accepts any first sequence number.',
        sources: ['ProducerAppendInfo.checkSequence', 'KIP-360'],
      },
      'ID-8': {
        statement:
          'Every replica derives its producer state from its own log, and rebuilds it after a truncation or restart. A new leader therefore recognizes duplicates of the batches that it holds, and only those.',
        sources: ['UnifiedLog.rebuildProducerState'],
      },
    },
    'Fetch requests': {
      'FF-1': {
        statement:
          'A follower fetches from its own log end offset. The request carries the follower’s broker epoch, the leader epoch that it knows, and the last epoch in its leader epoch cache.',
        sources: ['RemoteLeaderEndPoint.buildFetch'],
      },
      'FF-2': {
        statement:
          'A broker checks the partition, the leader epoch, its leadership, the replica id, divergence and the offset range, in that order. Because the epoch comes before leadership, brokers with different metadata report an epoch error rather than NOT_LEADER_OR_FOLLOWER.',
        sources: ['ReplicaManager.readFromLog', 'Partition.fetchRecords'],
      },
      'FF-2.3': {
        statement:
          'A request whose leader epoch is older than the broker’s is rejected with FENCED_LEADER_EPOCH.',
        sources: ['Partition.fetchRecords', 'KIP-320'],
      },
      'FF-2.4': {
        statement:
          'A request whose leader epoch is newer than the broker’s is rejected with UNKNOWN_LEADER_EPOCH. The broker has not applied that election yet.',
        sources: ['Partition.fetchRecords', 'KIP-320'],
      },
      'FF-2.5': {
        statement:
          'Only the leader serves follower fetches, ListOffsets and OffsetForLeaderEpoch; other brokers respond with NOT_LEADER_OR_FOLLOWER. Any replica can serve a consumer’s fetch, up to its own high watermark.',
        sources: ['Partition.fetchRecords', 'FetchParams.fetchOnlyLeader'],
      },
      'FF-2.6': {
        statement:
          'The leader rejects a follower fetch with UNKNOWN_LEADER_EPOCH if the sender is not in the partition’s replica assignment.',
        sources: ['Partition.fetchRecords'],
      },
      'FF-2.10': {
        statement:
          'The broker looks up where the requested epoch ends in its own log, which is also what OffsetForLeaderEpoch returns. If it lacks a fetch’s last epoch, or that epoch ends before the fetch offset, it responds with the diverging epoch instead of records. A fetch whose last epoch is newer than all that the broker knows gets OFFSET_OUT_OF_RANGE.',
        sources: ['Partition.readRecords', 'KIP-279', 'KIP-320'],
      },
      'FF-2.11': {
        statement:
          'A fetch for an offset outside the broker’s log is rejected with OFFSET_OUT_OF_RANGE. A consumer’s fetch between the high watermark and the log end offset is empty, not an error.',
        sources: ['UnifiedLog.read'],
      },
      'FF-2.12': {
        statement:
          'A follower’s fetch returns records from the fetch offset up to the leader’s log end offset, including uncommitted records. The response also carries the leader’s high watermark.',
        sources: ['Partition.readRecords'],
      },
      'FF-3': {
        statement:
          'A consumer’s Fetch, ListOffsets and OffsetForLeaderEpoch go through the same leader epoch check as a follower’s fetch, unless they carry no epoch. OffsetForLeaderEpoch for an unknown epoch is not an error: it returns -1 for both epoch and offset.',
        sources: ['KIP-320'],
      },
      'FF-4': {
        statement:
          'If the leader’s metadata has a newer broker epoch for a live follower than the fetch carries, the fetch comes from a previous incarnation. The leader rejects it with NOT_LEADER_OR_FOLLOWER and does not update its view of the follower.',
        sources: ['Replica.updateFetchStateOrThrow', 'KIP-903'],
      },
      'FF-5': {
        statement:
          'The leader updates its view of a follower when a fetch arrives that causes neither an error nor a diverging epoch. Completing a parked fetch updates nothing. Fetches of a fenced follower count too.',
        sources: ['Partition.fetchRecords'],
      },
      'FF-6': {
        statement:
          'The leader takes the fetch offset as the follower’s log end offset. If that offset has reached the leader’s log end offset, the follower is caught up now. If it has only reached the leader’s log end offset at the previous fetch, the follower was caught up at the time of that fetch.',
        sources: ['Replica.updateFetchStateOrThrow'],
      },
      'FF-7': {
        statement:
          'After a fetch, the leader first checks whether the follower can join the ISR. Then, if the follower’s log end offset changed, it checks whether the high watermark can advance.',
        sources: ['Partition.updateFollowerFetchState'],
      },
      'FF-8': {
        statement:
          'The leader parks a follower’s fetch for up to replica.fetch.wait.max.ms when it has nothing to return. New records, an error or a divergence complete the fetch early. A higher high watermark alone does not.',
        sources: ['DelayedFetch.tryComplete'],
      },
      'FF-9': {
        statement:
          'Consumers receive only records below the high watermark, and ListOffsets reports the high watermark as the latest offset. A new leader responds to ListOffsets with OFFSET_NOT_AVAILABLE until its high watermark reaches the start of its epoch.',
        sources: ['Partition.fetchOffsetForTimestamp', 'Partition.readRecords', 'KIP-207'],
      },
      'FF-10': {
        statement:
          'A follower uses a fetch response only if its fetch offset and leader epoch are still those of the request. It discards any other response.',
        sources: ['AbstractFetcherThread.processFetchRequest', 'KAFKA-18991'],
      },
      'FF-11': {
        statement:
          'A follower that receives a diverging epoch truncates its log, ignores the high watermark in the response, and fetches again. If an earlier error made it back off and no fetch has succeeded since, it waits replica.fetch.backoff.ms again first.',
        sources: ['AbstractFetcherThread.updateFetchOffsetAndMaybeMarkTruncationComplete'],
      },
      'FF-12': {
        statement:
          'A follower appends the fetched batches at its log end offset and extends its leader epoch cache from them. It stops at the first batch whose epoch is newer than the leader epoch of its request.',
        sources: ['ReplicaFetcherThread.processPartitionData', 'KAFKA-18723'],
      },
      'FF-13': {
        statement:
          'A follower sets its high watermark to the one in the response, capped at its own log end offset, even if that lowers it. After an error or a lost connection it retries after replica.fetch.backoff.ms, but after FENCED_LEADER_EPOCH it waits for new metadata. After OFFSET_OUT_OF_RANGE it truncates to the leader’s log end offset if its own log is longer.',
        sources: [
          'ReplicaFetcherThread.processPartitionData',
          'AbstractFetcherThread.fetchOffsetAndTruncate',
        ],
      },
      'FF-14': {
        statement:
          'A follower learns that a record is committed only from a later fetch response than the one that carried the record. On an idle partition, that takes up to replica.fetch.wait.max.ms.',
        sources: ['ReplicaFetcherThread.processPartitionData'],
      },
      'FF-15': {
        statement:
          'A failed Fetch, ListOffsets or OffsetForLeaderEpoch reports -1 for its offsets, and so does a produce request that was rejected before the append. A produce request that fails after the append reports the base offset of its batch.',
        sources: ['KafkaApis.handleProduceRequest', 'KafkaApis.handleFetchRequest'],
      },
    },
    'High watermark': {
      'HW-1': {
        statement:
          'The high watermark does not advance while the committed ISR is smaller than min.insync.replicas. This holds whatever acks the producers use.',
        sources: ['Partition.maybeIncrementLeaderHW', 'KIP-966'],
      },
      'HW-2': {
        statement:
          'The leader raises the high watermark to the lowest log end offset in the maximal ISR. It also includes followers outside the ISR that are caught up and eligible to join. A leader never lowers its high watermark.',
        sources: ['Partition.maybeIncrementLeaderHW'],
      },
      'HW-3': {
        statement:
          'The leader checks the high watermark after an append, a fetch that changes a follower’s log end offset, a successful AlterPartition response, or new partition metadata. No timer or configuration change triggers the check, so the high watermark can be late.',
        sources: ['Partition.maybeIncrementLeaderHW'],
      },
      'HW-4': {
        statement:
          'A new leader does not know its followers’ log end offsets. Its high watermark stays where it is until every follower in the maximal ISR has fetched in the new leader epoch.',
        sources: ['Partition.makeLeader'],
      },
      'HW-5': {
        statement:
          'A caught-up, eligible follower outside the ISR also holds back the high watermark. Otherwise, under constant load, it might never reach the high watermark and could not rejoin.',
        sources: ['Partition.maybeIncrementLeaderHW'],
      },
      'HW-6': {
        statement:
          'While an ISR change is pending, both joining and leaving followers hold back the high watermark. A joining follower counts toward min.insync.replicas only after the controller confirms it.',
        sources: ['Partition.maybeIncrementLeaderHW', 'KIP-497'],
      },
      'HW-7': {
        statement:
          'A follower that learns of an election before the new leader does gets UNKNOWN_LEADER_EPOCH and backs off. The first commit of the new leader epoch is then delayed by replica.fetch.backoff.ms.',
        sources: ['AbstractFetcherThread.processFetchRequest', 'KIP-320'],
      },
    },
    'Shrinking and expanding the ISR': {
      'ST-3': {
        statement:
          'Until the controller confirms an ISR change, the leader keeps the old ISR as its committed ISR. For the high watermark it uses the maximal ISR, which includes both joining and leaving followers. That is safe whether or not the change succeeds.',
        sources: ['Partition.prepareIsrExpand', 'Partition.prepareIsrShrink', 'KIP-497'],
      },
      'ST-4': {
        statement: 'The leader proposes no further ISR change while one is pending.',
        sources: ['Partition.getOutOfSyncReplicas', 'Partition.canAddReplicaToIsr'],
      },
      'SH-1': {
        statement:
          'The leader checks for out-of-sync followers at intervals of half of replica.lag.time.max.ms.',
        sources: ['ReplicaManager.maybeShrinkIsr'],
      },
      'SH-2': {
        statement:
          'A follower in the ISR is out of sync if its log end offset differs from the leader’s and it was last caught up more than replica.lag.time.max.ms ago. Both conditions must hold.',
        sources: ['Partition.isFollowerOutOfSync', 'ReplicaState.isCaughtUp'],
      },
      'SH-3': {
        statement:
          'If no ISR change is pending, the leader asks the controller to remove all out-of-sync followers in one AlterPartition request.',
        sources: ['Partition.maybeShrinkIsr'],
      },
      'SH-4': {
        statement:
          'The leader proposes a follower’s removal between 1 and 1.5 times replica.lag.time.max.ms after it was last caught up. The number of missing records does not matter. On an idle partition, only the controller removes a dead follower that holds every record.',
        sources: ['ReplicaManager.maybeShrinkIsr', 'ReplicaState.isCaughtUp'],
      },
      'EX-1': {
        statement:
          'A follower is eligible for the ISR if the leader’s metadata shows it as neither fenced nor in controlled shutdown. Its last fetch must also have carried the broker epoch that is in the metadata.',
        sources: ['Partition.isReplicaIsrEligible', 'KIP-841', 'KIP-903'],
      },
      'EX-2': {
        statement:
          'A follower is in sync once its log end offset has reached both the leader’s high watermark and the start of the current leader epoch. It need not have reached the leader’s log end offset.',
        sources: ['Partition.isFollowerInSync'],
      },
      'EX-3': {
        statement:
          'When an eligible, in-sync follower outside the ISR fetches and no ISR change is pending, the leader asks the controller to add it. Nothing but that follower’s own fetch triggers the expansion.',
        sources: ['Partition.maybeExpandIsr'],
      },
      'EX-4': {
        statement:
          'Each expansion adds one follower, so followers that return together rejoin one after the other. Below min.insync.replicas the high watermark does not advance, so a follower can rejoin while far behind and be removed again.',
        sources: ['Partition.maybeExpandIsr', 'KAFKA-19996'],
      },
    },
    AlterPartition: {
      'AP-1': {
        statement:
          'The leader sends the proposed ISR with each member’s broker epoch, along with its leader epoch and partition epoch. It has one request in flight at a time and retries until a controller responds. After an error for the whole request, it waits 50 ms.',
        sources: ['DefaultAlterPartitionManager', 'Partition.addBrokerEpochToIsr', 'KIP-497'],
      },
      'AP-2': {
        statement:
          'The controller checks the sender, the epochs and the proposed members, and rejects the request at the first check that fails. The rules numbered AP-2.1 to AP-2.13 are these checks, in order.',
        sources: ['ReplicationControlManager.alterPartition'],
      },
      'AP-2.1': {
        statement:
          'If the sender is not registered with the broker epoch in its request, the controller rejects the whole request with STALE_BROKER_EPOCH.',
        sources: ['ReplicationControlManager.alterPartition'],
      },
      'AP-2.3': {
        statement:
          'The controller rejects a request for a partition that does not exist with UNKNOWN_TOPIC_OR_PARTITION.',
        sources: ['ReplicationControlManager.validateAlterPartitionData'],
      },
      'AP-2.4': {
        statement:
          'If the request’s leader epoch is newer than the registered one, the controller must be out of date itself. It responds with NOT_CONTROLLER.',
        sources: ['ReplicationControlManager.validateAlterPartitionData'],
      },
      'AP-2.5': {
        statement:
          'If the request’s partition epoch is newer than the registered one, the controller must be out of date itself. It responds with NOT_CONTROLLER.',
        sources: ['ReplicationControlManager.validateAlterPartitionData'],
      },
      'AP-2.6': {
        statement:
          'The controller rejects a request whose leader epoch is older than the registered one with FENCED_LEADER_EPOCH.',
        sources: ['ReplicationControlManager.validateAlterPartitionData'],
      },
      'AP-2.7': {
        statement:
          'The controller rejects a request from any broker but the registered leader with INVALID_REQUEST.',
        sources: ['ReplicationControlManager.validateAlterPartitionData'],
      },
      'AP-2.8': {
        statement:
          'The controller rejects a request whose partition epoch is older than the registered one with INVALID_UPDATE_VERSION. The partition has changed since the leader made its proposal.',
        sources: ['ReplicationControlManager.validateAlterPartitionData'],
      },
      'AP-2.9': {
        statement:
          'The controller rejects a proposed ISR with INVALID_REQUEST if it names a broker twice or names a broker that is not a replica.',
        sources: ['ReplicationControlManager.validateAlterPartitionData'],
      },
      'AP-2.10': {
        statement:
          'The controller rejects a proposed ISR that lacks the leader with INVALID_REQUEST.',
        sources: ['ReplicationControlManager.validateAlterPartitionData'],
      },
      'AP-2.13': {
        statement:
          'The controller rejects a proposed ISR with INELIGIBLE_REPLICA if any member is unregistered, fenced, in controlled shutdown, or listed with another broker epoch. The check covers existing members and the leader too.',
        sources: ['ReplicationControlManager.validateAlterPartitionData', 'KIP-841', 'KIP-903'],
      },
      'AP-2.14': {
        statement:
          'The controller writes a valid proposal to the metadata log and responds with the new ISR and partition epoch. A proposal that changes nothing succeeds without a record. If the change also moves the leader, the response is NEW_LEADER_ELECTED.',
        sources: ['ReplicationControlManager.alterPartition', 'KIP-497'],
      },
      'LR-1': {
        statement:
          'If new metadata has already replaced the pending proposal, the leader ignores the AlterPartition response. The change is then not counted in IsrShrinksPerSec or IsrExpandsPerSec.',
        sources: ['Partition.submitAlterPartition'],
      },
      'LR-2': {
        statement:
          'The leader ignores a successful response that has another leader epoch or an older partition epoch than its own. The proposal stays pending until new metadata arrives.',
        sources: ['Partition.handleAlterPartitionUpdate'],
      },
      'LR-3': {
        statement:
          'On a successful response, the leader adopts the new ISR and partition epoch. It then checks whether the high watermark can advance.',
        sources: ['Partition.handleAlterPartitionUpdate'],
      },
      'LR-4': {
        statement:
          'After INELIGIBLE_REPLICA or OPERATION_NOT_ATTEMPTED, the leader knows that nothing changed and returns to its committed ISR. A later fetch or ISR check can propose the change again.',
        sources: ['Partition.handleAlterPartitionError'],
      },
      'LR-5': {
        statement:
          'After an error that shows its metadata to be out of date, such as FENCED_LEADER_EPOCH or INVALID_UPDATE_VERSION, the leader does not retry. It keeps using the maximal ISR until new metadata arrives.',
        sources: ['Partition.handleAlterPartitionError'],
      },
      'LR-6': {
        statement:
          'After any other error, such as NOT_CONTROLLER, the leader sends the same proposal again.',
        sources: ['Partition.handleAlterPartitionError'],
      },
      'LR-7': {
        statement:
          'New metadata for the partition discards a pending proposal. Until the response to the old request arrives, a new proposal fails locally with OPERATION_NOT_ATTEMPTED.',
        sources: ['Partition.makeLeader', 'Partition.submitAlterPartition'],
      },
    },
    'The controller’s state': {
      'CT-1': {
        statement:
          'A broker is active if it is registered, not fenced and not in controlled shutdown.',
        sources: ['ClusterControlManager.isActive'],
      },
      'CT-2': {
        statement:
          'Every change to a partition raises its partition epoch by one. The leader epoch rises only when the change sets the leader, which includes setting it to none.',
        sources: ['PartitionRegistration.merge'],
      },
      'CT-3': {
        statement:
          'A new partition’s ISR consists of its active replicas, and the first of them in assignment order is the leader. Both epochs start at 0, and the ELR is empty.',
        sources: ['ReplicationControlManager.buildPartitionRegistration'],
      },
      'CT-4': {
        statement:
          'The controller writes all records for one event as one atomic batch. Partition changes come before the record that fences or registers a broker. They come after the record that unfences a broker or starts its controlled shutdown.',
        sources: ['ReplicationControlManager', 'ClusterControlManager.registerBroker'],
      },
      'CT-5': {
        statement:
          'The order of the members of the ISR and the ELR has no meaning. Elections use the order of the replica assignment.',
        sources: ['PartitionChangeBuilder.electLeader'],
      },
    },
    'Leader election': {
      'EL-1': {
        statement:
          'The controller works out the new ELR, then the leader, then the ISR, the last known leader and the recovery state. If nothing changes, it writes no record.',
        sources: ['PartitionChangeBuilder.build'],
      },
      'EL-2': {
        statement:
          'Only an active broker can become the leader. For a clean election it must also be in the ISR, or in the ELR if the ISR is empty.',
        sources: [
          'ReplicationControlManager.generateLeaderAndIsrUpdates',
          'PartitionChangeBuilder.electLeader',
        ],
      },
      'EL-3': {
        statement:
          'The controller keeps the current leader if it can, and otherwise takes the first clean candidate in assignment order, then the last known leader. An unclean election finally falls back to the first active replica. A preferred election tries the first assigned replica before all others.',
        sources: ['PartitionChangeBuilder.electLeader'],
      },
      'EL-4': {
        statement:
          'A leader elected from the ELR becomes the only member of the ISR, and the election is clean. After an unclean election, or the election of the last known leader, the leader is also alone in the ISR. In those two cases the ELR is cleared and the partition is marked RECOVERING.',
        sources: ['PartitionChangeBuilder.build', 'KIP-704', 'KIP-966'],
      },
      'EL-5': {
        statement:
          'An ISR change does not move leadership as long as the current leader is active and in the ISR.',
        sources: ['PartitionChangeBuilder.electLeader'],
      },
      'EL-6': {
        statement:
          'With unclean.leader.election.enable, the record that removes the last clean candidate also elects an unclean leader. The controller does not wait for a clean candidate to return.',
        sources: ['PartitionChangeBuilder.electLeader'],
      },
      'EL-7': {
        statement:
          'If the last ISR member leaves and no replica can be elected, the partition has no leader. With ELR enabled, the ISR becomes empty and the member moves to the ELR, unless it shut down uncleanly. With ELR disabled, the member stays in the ISR and is elected again when it returns.',
        sources: ['PartitionChangeBuilder.build', 'KIP-966'],
      },
      'EL-8': {
        statement:
          'After an unclean election, the controller shows the partition as RECOVERING until the leader’s next AlterPartition request. The leader serves clients normally in the meantime.',
        sources: ['Partition.makeLeader', 'KIP-704'],
      },
      'EL-9': {
        statement:
          'A change to the ISR, the ELR or the recovery state raises only the partition epoch. Before Kafka 3.6, the controller also raised the leader epoch when it removed a follower from the ISR. A KRaft controller did so even for a shrink that the leader had proposed.',
        sources: [
          'PartitionRegistration.merge',
          'PartitionChangeBuilder.triggerLeaderEpochBumpIfNeeded',
          'KAFKA-15021',
        ],
      },
    },
    'Eligible leader replicas (ELR)': {
      'ELR-1': {
        statement:
          'Replicas whose removal leaves the ISR below min.insync.replicas enter the ELR, unless they shut down uncleanly. They hold every committed record, because the high watermark no longer advances. The ELR is emptied once the ISR is large enough again.',
        sources: ['PartitionChangeBuilder.build', 'KIP-966'],
      },
      'ELR-2': {
        statement:
          'An unclean election, or the election of the last known leader, empties the ELR.',
        sources: ['PartitionChangeBuilder.build', 'KIP-966'],
      },
      'ELR-3': {
        statement:
          'A broker stays in the ELR when it is fenced or shuts down cleanly. It is removed when it registers after an unclean shutdown.',
        sources: ['ReplicationControlManager.handleBrokerShutdown', 'KIP-966'],
      },
      'ELR-4': {
        statement:
          'When a partition loses its leader and gets no new one, the controller remembers that broker as the last known leader. The next election clears the entry.',
        sources: ['PartitionChangeBuilder.build', 'KIP-966'],
      },
      'ELR-5': {
        statement:
          'If both the ISR and the ELR are empty, the controller elects the last known leader once that broker is active. This counts as an unclean election, but happens even if unclean elections are disabled.',
        sources: ['PartitionChangeBuilder.electLeader', 'KAFKA-19522'],
      },
      'ELR-6': {
        statement:
          'Changing min.insync.replicas clears the ELR and the last known leader. If the partition had either, its partition epoch rises.',
        sources: ['ConfigurationControlManager', 'KIP-966'],
      },
      'ELR-7': {
        statement:
          'No replica is in both the ISR and the ELR. The ELR is empty whenever the ISR satisfies min.insync.replicas.',
        sources: ['KIP-966'],
      },
    },
    'Becoming leader or follower': {
      'BL-1': {
        statement:
          'The leader adopts the ISR and partition epoch from the metadata and discards any pending proposal. It ignores metadata with an older partition epoch than its own.',
        sources: ['Partition.makeLeader'],
      },
      'BL-2': {
        statement:
          'A broker acts as the leader from the moment that it applies metadata naming it. It records its log end offset as the start of the new leader epoch. It resets its view of the followers, and counts those in the ISR as caught up at that moment.',
        sources: ['Partition.makeLeader', 'KIP-101'],
      },
      'BL-3': {
        statement:
          'A new leader keeps its whole log and the high watermark that it had before. Its uncommitted records are committed once the ISR has replicated them.',
        sources: ['Partition.makeLeader'],
      },
      'BL-4': {
        statement:
          'A broker checks the high watermark as soon as it becomes the leader. If no follower holds it back and min.insync.replicas is satisfied, the high watermark jumps to the log end offset.',
        sources: ['Partition.makeLeader'],
      },
      'BL-5': {
        statement:
          'Kafka writes nothing to the partition’s log when a leader is elected. Until the first record of the new epoch, only the leader has that epoch in its leader epoch cache.',
        sources: ['Partition.makeLeader'],
      },
      'BF-1': {
        statement:
          'A broker whose metadata names another leader, or none, adopts that leader epoch and drops any leader state. Its log and high watermark do not change. It ignores metadata with an older partition epoch than its own.',
        sources: ['Partition.makeFollower'],
      },
      'BF-2': {
        statement:
          'A follower restarts its fetcher for every new leader epoch. It stops fetching if the partition has no leader, or if it is in controlled shutdown and outside the ISR.',
        sources: ['ReplicaManager.applyLocalFollowersDelta'],
      },
      'BF-3': {
        statement:
          'When a leader becomes a follower, it completes all waiting produce requests and parked fetches with an error.',
        sources: ['ReplicaManager.applyLocalFollowersDelta'],
      },
      'BF-4': {
        statement:
          'A follower that has no leader epoch to compare truncates its log to its own high watermark before it fetches. Before KIP-101, every follower did so, which could lose committed records.',
        sources: ['AbstractFetcherThread.partitionFetchState', 'KIP-101'],
      },
      'BF-5': {
        statement:
          'A new follower sends no separate request to find its truncation point. It fetches from its log end offset and truncates if the response reports a diverging epoch.',
        sources: ['AbstractFetcherThread.processFetchRequest', 'KIP-595'],
      },
    },
    'Leader epochs and truncation': {
      'TR-1': {
        statement:
          'The cache stores the start offset of each leader epoch. A new entry replaces all entries whose epoch or start offset is not lower than its own. An epoch without records is therefore replaced by the next one.',
        sources: ['LeaderEpochFileCache.assign'],
      },
      'TR-2': {
        statement:
          'The latest epoch ends at the log end offset, and any other epoch ends where the next one starts. For an epoch that is not in the cache, the lookup returns the nearest lower epoch. The result is undefined for an epoch newer than all entries.',
        sources: ['LeaderEpochFileCache.endOffsetFor', 'KIP-279'],
      },
      'TR-3': {
        statement:
          'A follower’s log diverges if the leader lacks the follower’s last epoch, or if that epoch ends before the fetch offset in the leader’s log.',
        sources: ['Partition.readRecords', 'KIP-279'],
      },
      'TR-4': {
        statement:
          'A follower truncates to the end of the diverging epoch in its own log or in the leader’s, whichever is lower. If it does not have that epoch, it truncates to the end of its nearest lower epoch and fetches again. With no lower epoch either, it truncates to the offset that the leader reported.',
        sources: ['AbstractFetcherThread.getOffsetTruncationState', 'KIP-101', 'KIP-279'],
      },
      'TR-5': {
        statement:
          'Truncation removes all records and leader epoch cache entries from the target offset on, and rebuilds the producer state. A high watermark above the target is lowered to it.',
        sources: ['UnifiedLog.truncateTo'],
      },
      'TR-6': {
        statement:
          'A follower may need several rounds of fetching and truncating to find where its log matches the leader’s. It needs at most as many rounds as it has epochs.',
        sources: ['AbstractFetcherThread.getOffsetTruncationState', 'KIP-279'],
      },
      'TR-7': {
        statement:
          'A restarted broker drops the leader epoch cache entries that start at or after its log end offset. Its high watermark is the checkpointed value, capped at the log end offset.',
        sources: ['LogLoader'],
      },
      'TR-8': {
        statement:
          'A leader never truncates its log. A follower with a leader epoch cache truncates only according to the leader’s response, not to its own high watermark.',
        sources: ['Partition.makeLeader', 'KIP-101'],
      },
    },
    'Heartbeats and fencing': {
      'FN-1': {
        statement:
          'Every broker.heartbeat.interval.ms, a broker sends the controller its broker epoch and metadata offset, and says whether it wants to stay fenced or shut down. The heartbeat renews the broker’s session. A wrong broker epoch gets STALE_BROKER_EPOCH.',
        sources: ['BrokerLifecycleManager', 'KIP-631'],
      },
      'FN-2': {
        statement:
          'The controller fences a broker whose last heartbeat is more than broker.session.timeout.ms old. It checks the sessions eight times per timeout.',
        sources: ['ReplicationControlManager.maybeFenceOneStaleBroker'],
      },
      'FN-3': {
        statement:
          'When the controller fences a broker, it removes the broker from the ISR. If that broker was the leader, the same record elects a new one where possible.',
        sources: ['ReplicationControlManager.handleBrokerFenced'],
      },
      'FN-4': {
        statement:
          'A broker that cannot reach the controller keeps serving requests according to its last metadata. It learns that it was fenced only when it reaches the controller again.',
        sources: ['BrokerLifecycleManager'],
      },
      'FN-5': {
        statement:
          'Brokers leave fenced brokers out of the live brokers that they report to clients. DescribeTopicPartitions lists fenced replicas as offline.',
        sources: ['KafkaApis.handleTopicMetadataRequest', 'KIP-631'],
      },
      'UF-1': {
        statement:
          'The controller unfences a broker that asks for it and has read the metadata log up to its own registration. If the partition has no leader, the controller then holds an election.',
        sources: ['ReplicationControlManager.handleBrokerUnfenced'],
      },
      'UF-2': {
        statement:
          'Unfencing does not put a follower back in the ISR. The leader proposes that after one of the follower’s fetches.',
        sources: ['ReplicationControlManager.handleBrokerUnfenced', 'KIP-841'],
      },
      'UF-3': {
        statement:
          'A paused process continues with the state that it had. A broker keeps its broker epoch, so its next heartbeat unfences it without a new registration. It can serve queued requests before it learns that it is no longer the leader.',
        sources: ['BrokerHeartbeatManager.calculateNextBrokerState'],
      },
      'UF-4': {
        statement:
          'Heartbeat times are not stored in the metadata log. A controller that becomes active gives every unfenced broker a full new session.',
        sources: ['ClusterControlManager.activate'],
      },
    },
    'Controlled shutdown': {
      'CS-1': {
        statement:
          'A broker asks for a controlled shutdown in its heartbeats. If it is a leader, the controller marks it as shutting down, removes it from the ISR and elects a new leader. The broker may not stop yet.',
        sources: ['ReplicationControlManager.handleBrokerInControlledShutdown'],
      },
      'CS-2': {
        statement:
          'If a broker that leads no partition asks to shut down, the controller removes it from the ISR, fences it and lets it stop at once.',
        sources: ['BrokerHeartbeatManager.calculateNextBrokerState'],
      },
      'CS-3': {
        statement: 'A broker in controlled shutdown may not stop while it still leads a partition.',
        sources: ['BrokerHeartbeatManager.calculateNextBrokerState'],
      },
      'CS-4': {
        statement:
          'The controller fences a former leader and lets it stop once every active broker has reported the metadata that moved its leadership.',
        sources: ['BrokerHeartbeatManager.calculateNextBrokerState'],
      },
      'CS-5': {
        statement: 'A fenced broker that asks to shut down may stop at once.',
        sources: ['BrokerHeartbeatManager.calculateNextBrokerState'],
      },
      'CS-6': {
        statement: 'A broker in controlled shutdown can neither join the ISR nor be elected.',
        sources: ['ClusterControlManager.isActive', 'KIP-841'],
      },
      'CS-7': {
        statement:
          'The controller lets the only ISR member shut down, even if that leaves the partition without a leader.',
        sources: ['ReplicationControlManager.handleBrokerInControlledShutdown'],
      },
      'CS-8': {
        statement:
          'Before it exits, the broker flushes its log and checkpoints its high watermark. It also writes a clean-shutdown marker that holds its broker epoch.',
        sources: ['CleanShutdownFileHandler', 'KIP-966'],
      },
      'CS-9': {
        statement:
          'A broker sends its first shutdown heartbeat at once, and the second 50 ms after the response. Further heartbeats follow at the normal interval.',
        sources: ['BrokerLifecycleManager'],
      },
    },
    'Registration and restart': {
      'RG-1': {
        statement:
          'A starting broker picks a new incarnation id, reads and deletes its clean-shutdown marker, and loads its log. It then registers with the controller, reporting the broker epoch from the marker. A starting controller continues from its metadata log.',
        sources: ['BrokerLifecycleManager', 'CleanShutdownFileHandler'],
      },
      'RG-2': {
        statement:
          'While the session of a broker’s previous incarnation is valid, the controller rejects a new one with DUPLICATE_BROKER_REGISTRATION. The broker retries at every heartbeat interval. Before Kafka 4.0, a fenced broker has no valid session, so a broker that shut down cleanly registers at once.',
        sources: ['ClusterControlManager.registerBroker', 'BrokerHeartbeatManager.hasValidSession'],
      },
      'RG-3': {
        statement:
          'A shutdown was clean if the broker epoch from the clean-shutdown marker equals the registered one. The controller removes a re-registering broker from the ISR in any case, but after a clean shutdown the broker can stay in the ELR.',
        sources: ['ClusterControlManager.registerBroker', 'KIP-966'],
      },
      'RG-4': {
        statement:
          'A broker that shut down uncleanly may have lost records. With ELR enabled, the controller removes it from both the ISR and the ELR before registering it.',
        sources: ['ReplicationControlManager.handleBrokerShutdown', 'KIP-966'],
      },
      'RG-5': {
        statement:
          'The offset of the registration record becomes the broker’s new broker epoch. A newly registered broker is fenced.',
        sources: ['ClusterControlManager.registerBroker'],
      },
      'RG-6': {
        statement:
          'A registered broker asks to be unfenced only after it has applied the metadata up to its own registration. A follower starts fetching before that, so it usually truncates and catches up while still fenced.',
        sources: ['BrokerLifecycleManager'],
      },
      'RG-7': {
        statement: 'If the same incarnation registers again, it keeps its broker epoch.',
        sources: ['ClusterControlManager.registerBroker'],
      },
      'RG-8': {
        statement:
          'A killed process keeps its log, but a power failure can lose unflushed records, and a deleted directory leaves an empty log. The high watermark survives only as a checkpoint, written every replica.high.watermark.checkpoint.interval.ms. A crash leaves no clean-shutdown marker.',
        sources: ['LogLoader', 'ReplicaManager.checkpointHighWatermarks'],
      },
      'RG-9': {
        statement:
          'Unregistering a broker deletes its registration and removes it from the ISR, as fencing does.',
        sources: ['ReplicationControlManager.handleBrokerUnregistered'],
      },
      'RG-10': {
        statement:
          'A broker that restarts quickly must wait for its old session to expire. Either the session check fences it first, or its new registration comes first and removes it from the ISR. Both orders end in the same state.',
        sources: ['ClusterControlManager.registerBroker'],
      },
      'RS-1': {
        statement:
          'A replica that lost records but is still in the ISR or ELR can be elected, and the others then truncate to its shorter log. ELR guards against this after a crash, but cannot detect a log that was deleted after a clean shutdown.',
        sources: ['KIP-966'],
      },
    },
    Administration: {
      'OP-1': {
        statement:
          'A preferred election makes the first assigned replica the leader if it is a clean candidate. The result is ELECTION_NOT_NEEDED if that replica already leads, and PREFERRED_LEADER_NOT_AVAILABLE if nothing can change.',
        sources: ['ReplicationControlManager.electLeader'],
      },
      'OP-2': {
        statement:
          'An operator can request an unclean election for a leaderless partition, whatever unclean.leader.election.enable says. The result is ELECTION_NOT_NEEDED if there is a leader, and ELIGIBLE_LEADERS_NOT_AVAILABLE if no replica is active.',
        sources: ['ReplicationControlManager.electLeader'],
      },
      'OP-3': {
        statement:
          'With auto.leader.rebalance.enable, the controller tries a preferred election every five minutes for a partition that its first replica does not lead.',
        sources: ['ReplicationControlManager.maybeBalancePartitionLeaders'],
      },
      'OP-4': {
        statement:
          'Every five minutes, the controller tries an unclean election for a leaderless partition whose topic allows it.',
        sources: [
          'ReplicationControlManager.maybeTriggerUncleanLeaderElectionForLeaderlessPartitions',
        ],
      },
      'OP-5': {
        statement:
          'The controller writes the new value and clears the ELR in one batch. The leader does not check the high watermark when it applies the value. Lowering the value therefore commits nothing until the next append or other trigger.',
        sources: ['ConfigurationControlManager', 'BrokerMetadataPublisher.onMetadataUpdate'],
      },
      'OP-6': {
        statement:
          'The controller reads unclean.leader.election.enable whenever it changes a partition. Enabling the setting does not start an election by itself.',
        sources: ['ReplicationControlManager.generateLeaderAndIsrUpdates'],
      },
    },
    Reassignment: {
      'RA-1': {
        statement:
          'A request lists all the replicas that the partition should have, so it can also change the replication factor. The list needs at least one broker, and each must be registered and appear once; otherwise the error is INVALID_REPLICA_ASSIGNMENT. The response does not wait for any data to be copied.',
        sources: ['ReplicationControlManager.alterPartitionReassignments'],
      },
      'RA-2': {
        statement:
          'The controller records which replicas it is adding and removing. Until the reassignment completes, the replica list is the target followed by the replicas being removed. The leader and its epoch stay the same.',
        sources: ['PartitionReassignmentReplicas'],
      },
      'RA-3': {
        statement:
          'A new replica fetches from an empty log and joins the ISR like any follower. It does not make the partition count as under-replicated. A replica that is being removed keeps all its duties and can still be elected.',
        sources: ['Partition.updateAssignmentAndIsr'],
      },
      'RA-4': {
        statement:
          'A reassignment completes with the first partition change whose ISR has every new replica and at least one target replica. If the replication factor falls, the ISR must have all target replicas. Neither min.insync.replicas nor a timeout applies.',
        sources: ['PartitionReassignmentReplicas.maybeCompleteReassignment'],
      },
      'RA-5': {
        statement:
          'Completion takes the old replicas out of the replica list and the ISR. If one of them was the leader, the first eligible target replica is elected. Removing any replica starts a new leader epoch, even under the same leader.',
        sources: ['PartitionChangeBuilder.completeReassignmentIfNeeded'],
      },
      'RA-6': {
        statement:
          'When its metadata no longer lists it as a replica, a broker stops leading or fetching and deletes the log. Requests for the partition then fail with NOT_LEADER_OR_FOLLOWER. A broker that was down does this after it starts.',
        sources: ['ReplicaManager.applyDelta'],
      },
      'RA-7': {
        statement:
          'A cancellation removes the new replicas and keeps the others in their current order, which can change the preferred leader. It fails if no reassignment is in progress, or if it would empty the ISR while unclean elections are disabled.',
        sources: ['PartitionReassignmentRevert'],
      },
      'RA-8': {
        statement:
          'min.insync.replicas is capped at the length of the current replica list. With one replica left, acks=all needs only one copy. Adding a replica raises the cap at once, which can reject writes until that replica is in sync.',
        sources: ['ReplicationControlManager.getTopicEffectiveMinIsr'],
      },
      'RA-9': {
        statement:
          'The ELR is computed with the minimum ISR that applied before the change. A removed replica can therefore enter the ELR, but elections ignore it because it is not in the replica list.',
        sources: ['PartitionChangeBuilder.maybePopulateTargetElr'],
      },
      'RA-10': {
        statement:
          'A request during a reassignment is compared with the combined replica list. If it adds no replica, the earlier list of new replicas stays in place, and likewise for removals.',
        sources: ['ReplicationControlManager.changePartitionReassignment'],
      },
    },
    'Log start offset': {
      'LS-1': {
        statement:
          'Every replica keeps its own log start offset, which never exceeds its high watermark. A fetch below it fails with OFFSET_OUT_OF_RANGE. The remaining records keep their offsets.',
        sources: ['UnifiedLog.maybeIncrementLogStartOffset'],
      },
      'LS-2': {
        statement:
          'DeleteRecords moves the leader’s log start offset up to the requested offset, or to the high watermark for -1. Only committed records can be deleted: a higher offset fails with OFFSET_OUT_OF_RANGE.',
        sources: ['Partition.deleteRecordsOnLeader'],
      },
      'LS-3': {
        statement:
          'The leader responds to DeleteRecords when every replica on an unfenced broker has reported a log start at or above the requested offset. The lowest of these is the low watermark. If the request times out first, the records stay deleted.',
        sources: ['Partition.lowWatermarkIfLeader'],
      },
      'LS-4': {
        statement:
          'A follower learns the leader’s log start offset from fetch responses and raises its own. A waiting fetch is not woken for this, so an idle follower can be one long poll late.',
        sources: ['ReplicaFetcherThread.processPartitionData'],
      },
      'LS-5': {
        statement:
          'When the log start offset rises, the leader epoch cache forgets the epochs that ended below it. The oldest remaining entry then begins at the log start. Producer state is not affected.',
        sources: ['LeaderEpochFileCache.truncateFromStartAsyncFlush'],
      },
      'LS-6': {
        statement:
          'If the leader has deleted the records that a follower needs next, the fetch fails with OFFSET_OUT_OF_RANGE. The follower looks up the leader’s log start offset, discards its own log and continues from there. If that offset is inside a batch, the follower receives and stores the whole batch.',
        sources: [
          'AbstractFetcherThread.fetchOffsetAndTruncate',
          'Partition.appendRecordsToFollowerOrFutureReplica',
        ],
      },
      'LS-7': {
        statement:
          'Every log.retention.check.interval.ms, each replica deletes the segments whose newest record is older than retention.ms. A segment with uncommitted records is kept, so retention stops while the high watermark does not advance. In the simulation a log has one segment.',
        sources: ['UnifiedLog.deleteOldSegments'],
      },
      'LS-8': {
        statement:
          'The log start offset is checkpointed once a minute and at a clean shutdown. After a crash, a replica can therefore serve recently deleted records again. Truncating below the log start offset lowers it too.',
        sources: ['LogLoader.load'],
      },
    },
    'Zones and the controller quorum': {
      'ZN-1': {
        statement:
          'A broker’s zone is its broker.rack. When a zone fails, its brokers and voters crash at the same instant, and their disks survive. Elections and the ISR take no account of zones.',
        sources: ['KIP-36'],
      },
      'ZN-2': {
        statement:
          'The brokers and voters of a partitioned zone reach each other and their clients, but nothing in another zone. A broker reaches the controller only if a majority of the voters is on its side. A run without voters has its controller outside every zone.',
        sources: ['KIP-36', 'KIP-595'],
      },
      'QU-1': {
        statement:
          'The controller is available only while more than half of its voters are up and can reach each other. Without it, no broker is fenced or registered, no leader is elected and the ISR cannot change. Leaders keep serving clients, but acks=all times out if an ISR member is down.',
        sources: ['KafkaRaftClient', 'KIP-595'],
      },
      'QU-2': {
        statement:
          'A dedicated voter is a process of its own. A combined voter shares a broker’s process, so it crashes, pauses, stops and starts with that broker. Disconnecting a combined node from the controller also separates its voter from the others.',
        sources: ['KafkaRaftServer', 'KIP-631'],
      },
      'QU-3': {
        statement:
          'When a majority is connected again, the controller becomes active with all of its metadata. It gives every unfenced broker a new session, so a broker that died in the meantime is fenced only a full session timeout later.',
        sources: ['ClusterControlManager.activate'],
      },
    },
    'Several partitions': {
      'MP-1': {
        statement:
          'Each topic starts at a random broker, whatever the brokers already hold. Each partition takes the next brokers of a ring, one step further than the partition before it. The ring is shuffled after as many partitions as there are brokers.',
        sources: ['StripedReplicaPlacer.place'],
      },
      'MP-2': {
        statement:
          'A partition’s replicas cover as many racks as they can. The first replica rotates over the racks, so racks of different sizes give an uneven load. Explicit assignments are not checked against racks.',
        sources: ['StripedReplicaPlacer.RackList.place'],
      },
      'MP-3': {
        statement:
          'A broker has one registration, session and position in the metadata log, and one timer each for checkpoints and ISR checks. Leader, epochs, ISR, ELR, log and producer sequences belong to a partition, and min.insync.replicas to a topic.',
        sources: ['BrokerLifecycleManager', 'ReplicaManager.startup'],
      },
      'MP-4': {
        statement:
          'A follower has at most one fetch outstanding to each broker, which covers all partitions of that leader that are not backing off. A new partition waits for the next request.',
        sources: [
          'AbstractFetcherManager.addFetcherForPartitions',
          'RemoteLeaderEndPoint.buildFetch',
        ],
      },
      'MP-5': {
        statement:
          'Records, an error or a divergence in any partition complete the whole fetch, with every partition’s high watermark.',
        sources: ['DelayedFetch.tryComplete'],
      },
      'MP-6': {
        statement:
          'A partition’s error keeps only that partition out of fetches, for replica.fetch.backoff.ms. A failed request delays all of its partitions.',
        sources: ['AbstractFetcherThread.processFetchRequest'],
      },
      'MP-7': {
        statement:
          'A broker has one AlterPartition request in flight. Proposals that are made meanwhile share the next request, and each is accepted or rejected separately.',
        sources: ['DefaultAlterPartitionManager.maybePropagateIsrChanges'],
      },
      'MP-8': {
        statement:
          'Fencing or a controlled shutdown changes every partition that has the broker in its ISR. Each partition that it led holds its own election, even if that leaves it without a leader.',
        sources: ['ReplicationControlManager.generateLeaderAndIsrUpdates'],
      },
      'MP-9': {
        statement:
          'A controlled shutdown completes even if the broker is the last member of an ISR. That partition loses its leader, and the broker enters its ELR.',
        sources: ['ReplicationControlManager.handleBrokerInControlledShutdown'],
      },
      'MP-10': {
        statement:
          'Unfencing a broker holds elections only for partitions without a leader. It rejoins each other ISR separately, so the last broker of a rolling restart leads nothing.',
        sources: ['ReplicationControlManager.handleBrokerUnfenced'],
      },
      'MP-11': {
        statement:
          'An operator’s request has one result for each partition. The periodic election moves every partition to its first replica, once that is in the ISR.',
        sources: ['ReplicationControlManager.maybeBalancePartitionLeaders'],
      },
      'MP-12': {
        statement:
          'A broker counts under-replicated partitions, and those at or below the minimum ISR, only among those that it leads. A partition without a leader is counted by the controller alone.',
        sources: ['ReplicaManager.leaderPartitionsIterator'],
      },
      'MP-13': {
        statement:
          'The filters of kafka-topics --describe use the configured min.insync.replicas, and the gauges cap it at the replication factor. The two can therefore disagree.',
        sources: ['TopicCommand.PartitionDescription'],
      },
      'MP-14': {
        statement:
          'A record’s partition is the murmur2 hash of its key, modulo the number of all partitions. If that partition has no leader, the record waits or expires while other keys succeed.',
        sources: ['BuiltInPartitioner.partitionForKey'],
      },
      'MP-15': {
        statement:
          'A producer stays with one partition for about batch.size bytes. It then draws again among those with a leader, and favours short queues. A queued record never changes its partition.',
        sources: ['BuiltInPartitioner.nextPartition'],
      },
      'MP-16': {
        statement:
          'A request carries one batch for each ready partition of its leader. The results are separate, but the response waits for the slowest, and so do later requests on that connection.',
        sources: ['RecordAccumulator.drain', 'DelayedProduce.tryComplete'],
      },
      'MP-17': {
        statement:
          'Strimzi’s operator does not restart a broker that is in an ISR at min.insync.replicas, or that holds a replica of a partition below it. It ignores partitions with no more replicas than that minimum. Kafka itself makes no such check.',
        sources: ['KafkaAvailability.wouldAffectAvailability'],
      },
    },
    'Log directories': {
      'SF-1': {
        statement:
          'After any I/O error, including a full disk, a broker keeps that whole log directory offline until it restarts. An idle broker notices the fault at its next high watermark checkpoint.',
        sources: ['LocalLog.maybeHandleIOException', 'LogDirFailureChannel.maybeAddOfflineLogDir'],
      },
      'SF-2': {
        statement:
          'A broker exits without a controlled shutdown if its only log directory fails, or the one that holds its metadata log. Its partitions wait for its session to expire, as after a crash.',
        sources: ['LogManager.handleLogDirFailure', 'ReplicaManager.handleLogDirFailure'],
      },
      'SF-3': {
        statement:
          'A broker with two log directories puts a new replica in the one with fewer logs. It reports the choice to the controller, which raises the partition epoch by one.',
        sources: [
          'LogManager.nextLogDirs',
          'ReplicationControlManager.handleAssignReplicasToDirs',
          'KIP-858',
        ],
      },
      'SF-4': {
        statement:
          'The broker stops using the replicas there and reports the directory in a heartbeat. The controller removes them from their ISRs and elects new leaders, but does not fence the broker. A broker whose report is not confirmed within log.dir.failure.timeout.ms shuts down.',
        sources: [
          'BrokerLifecycleManager.propagateDirectoryFailure',
          'ReplicationControlManager.handleDirectoriesOffline',
          'KIP-858',
        ],
      },
      'SF-5': {
        statement:
          'A replica in an offline log directory rejects produce and fetch requests with KAFKA_STORAGE_ERROR, which clients retry. It cannot be elected, even from the ELR.',
        sources: ['ReplicaManager.getPartitionOrError', 'KRaftMetadataCache.getOfflineReplicas'],
      },
      'SF-6': {
        statement:
          'The offline replica leaves the ISR, but its broker is not fenced. The high watermark therefore waits for it until replica.lag.time.max.ms after it last caught up. Writes with acks=all stall meanwhile, although min.insync.replicas is met.',
        sources: ['Partition.maybeIncrementLeaderHW'],
      },
      'SF-7': {
        statement:
          'A repaired directory stays offline until its broker restarts. It has no clean-shutdown marker, so even an orderly restart counts as unclean for all of the broker’s partitions.',
        sources: ['LogManager.readBrokerEpochFromCleanShutdownFiles'],
      },
      'SF-8': {
        statement:
          'A fetcher appends one partition after another, and only then fetches again. One slow directory thus delays every partition from the same leader. The broker keeps sending heartbeats, so it can leave and rejoin the ISRs repeatedly.',
        sources: ['ReplicaFetcherThread.processPartitionData'],
      },
      'SF-9': {
        statement:
          'A fetch counts as progress only when the leader has finished reading for it, and with the time at which it began. A slow leader can therefore remove healthy followers from the ISR and remain the leader.',
        sources: ['Partition.fetchRecords', 'Partition.maybeShrinkIsr'],
      },
      'SF-10': {
        statement:
          'After a storage error or an unexpected exception, a fetcher drops that partition and continues with the others. It fetches the partition again only after a new leader epoch or a restart.',
        sources: ['AbstractFetcherThread.markPartitionFailed', 'KIP-461'],
      },
    },
    'Reading from a follower': {
      'FF-20': {
        statement:
          'With replica.selector.class and broker.rack set, a leader can send a consumer that has a client.rack to a follower. Candidates are the ISR members whose log contains the fetch offset. The response names the follower and has no records.',
        sources: ['ReplicaManager.findPreferredReadReplica', 'KIP-392'],
      },
      'FF-21': {
        statement:
          'The leader serves the consumer if it is in the consumer’s rack, or if no candidate is. Otherwise it chooses the candidate in that rack with the longest log.',
        sources: ['RackAwareReplicaSelector.select'],
      },
      'FF-22': {
        statement:
          'A consumer returns to the leader metadata.max.age.ms after the choice. It returns earlier if a fetch fails, or if it learns of a new leader epoch or that the replica is offline.',
        sources: ['SubscriptionState.preferredReadReplica', 'AbstractFetch.selectReadReplica'],
      },
      'FF-23': {
        statement:
          'A follower learns the high watermark from its next fetch response. A consumer there can therefore see a record up to replica.fetch.wait.max.ms later than a consumer at the leader.',
        sources: ['UnifiedLog.read', 'ReplicaFetcherThread.processPartitionData'],
      },
      'FF-24': {
        statement:
          'A fetch between the follower’s high watermark and its log end offset gets an empty response. A fetch beyond the log end gets OFFSET_OUT_OF_RANGE, and the consumer returns to the leader without resetting its position.',
        sources: ['Partition.readRecords', 'FetchCollector.handleInitializeErrors'],
      },
      'FF-25': {
        statement:
          'A follower outside the ISR gets no new consumers, but keeps those that it has. If it is frozen, they get nothing until request.timeout.ms has passed or new metadata shows it offline.',
        sources: ['Partition.fetchRecords', 'Cluster.nodeIfOnline'],
      },
    },
    'Replication throttles': {
      'TH-1': {
        statement:
          'leader.replication.throttled.rate and follower.replication.throttled.rate apply to the replicas that a topic lists as throttled. All listed partitions on a broker share its rate, which is measured over eleven windows of one second.',
        sources: ['ReplicationQuotaManager.isThrottled', 'KIP-73'],
      },
      'TH-2': {
        statement:
          'The --throttle option lists the present replicas on the leader side, and the new ones on the follower side. The settings stay until --verify finds that the reassignment has finished.',
        sources: [
          'ReassignPartitionsCommand.calculateLeaderThrottles',
          'ReassignPartitionsCommand.calculateFollowerThrottles',
        ],
      },
      'TH-3': {
        statement:
          'While a leader exceeds its rate, it sends no records of a listed partition to followers outside the ISR. It never holds back an ISR member or a consumer.',
        sources: ['ReplicaManager.shouldLeaderThrottle'],
      },
      'TH-4': {
        statement:
          'While a follower exceeds its rate, it leaves a listed partition out of its fetches, unless its log has reached the last high watermark that it received.',
        sources: ['RemoteLeaderEndPoint.shouldFollowerThrottle'],
      },
      'TH-5': {
        statement:
          'Records sent to ISR members use up the rate without being delayed. If producers write faster than the rest of the rate allows a new replica to copy, the reassignment never completes.',
        sources: [
          'KafkaApis.sizeOfThrottledPartitions',
          'ReplicaFetcherThread.processPartitionData',
        ],
      },
    },
    'The simulation': {
      '0.4': {
        statement:
          'The simulation handles one command, message or timer at a time on a virtual clock, and rejects commands that cannot apply. The network can delay or drop any message, and an outage holds messages until it ends, unless their request times out first. Each broker receives the metadata log in order, and applies broker changes first, then the partition, then the topic’s configuration.',
        sources: [
          'BrokerMetadataPublisher.onMetadataUpdate',
          'NetworkClient.handleTimedOutRequests',
          'KIP-631',
        ],
      },
    },
    'Producer client': {
      'PC-1': {
        statement:
          'Idempotence needs acks=all and at least one retry. Other values silently turn it off, or cause a ConfigException if the application enabled it explicitly. More than five requests in flight are rejected unless enable.idempotence is false.',
        sources: ['ProducerConfig'],
      },
      'PC-2': {
        statement:
          'delivery.timeout.ms has to cover linger.ms and request.timeout.ms together. The producer rejects a smaller explicit value and raises a smaller default.',
        sources: ['KafkaProducer'],
      },
      'PC-3': {
        statement:
          'send() puts the record into the producer’s buffer, where its batch becomes ready after linger.ms. While the topic is unknown or buffer.memory is used up, send() blocks for at most max.block.ms.',
        sources: ['KafkaProducer', 'RecordAccumulator'],
      },
      'PC-4': {
        statement:
          'A client keeps using the leader it knows, because elections are not announced to clients. It refreshes its metadata after a leadership error or a failed connection, while it knows no leader, and every metadata.max.age.ms. An error response that names a newer leader takes effect immediately.',
        sources: ['Metadata', 'NetworkClient', 'KIP-951'],
      },
      'PC-5': {
        statement:
          'A client requests metadata from its least loaded broker, whose own copy can be stale. The client never goes back to an older leader epoch, and backs off while responses bring nothing new.',
        sources: ['NetworkClient', 'Metadata'],
      },
      'PC-6': {
        statement:
          'Batches stay in the queue while the producer has no connection to a leader. That time counts toward delivery.timeout.ms, but not toward retries.',
        sources: ['Sender'],
      },
      'PC-7': {
        statement:
          'A producer can have max.in.flight.requests.per.connection requests outstanding on a connection. The broker handles them one at a time, so a waiting acks=all request holds up those behind it.',
        sources: ['InFlightRequests', 'SocketServer'],
      },
      'PC-8': {
        statement:
          'A client closes a connection when a request has had no response for request.timeout.ms. All requests on it fail with REQUEST_TIMED_OUT, or with NETWORK_EXCEPTION if the connection broke. Their records can still be in the log.',
        sources: ['NetworkClient', 'Sender'],
      },
      'PC-9': {
        statement:
          'The callback reports success once, with the offset of the successful attempt, or with -1 for acks=0. The producer keeps no copy, so it cannot notice or repair a later loss.',
        sources: ['Sender'],
      },
      'PC-10': {
        statement:
          'The producer retries a retriable error while the batch has retries and delivery time left. In every other case, the callback gets the exception for that error.',
        sources: ['Sender'],
      },
      'PC-11': {
        statement:
          'The wait before a retry starts at retry.backoff.ms and doubles up to retry.backoff.max.ms. Later batches wait as well. A newer leader epoch ends the wait early.',
        sources: ['RecordAccumulator', 'ExponentialBackoff'],
      },
      'PC-12': {
        statement:
          'A batch without an outcome fails when it is delivery.timeout.ms old. The TimeoutException does not name the errors of earlier attempts, and the record can still be committed.',
        sources: ['Sender'],
      },
      'PC-13': {
        statement:
          'Without idempotence, the leader appends every attempt that it accepts, which creates duplicates. Each failed batch goes to the front of the queue, so several requests in flight can also change the order.',
        sources: ['RecordAccumulator'],
      },
      'PC-14': {
        statement:
          'A batch keeps the sequence number of its first attempt, which lets the leader recognize a retry. The producer resends failed batches one at a time, in sequence order.',
        sources: ['TransactionManager', 'RecordAccumulator'],
      },
      'PC-15': {
        statement:
          'When a retried batch expires, the producer holds back new batches until all sent ones have an outcome. If the last of those was not acknowledged, the producer starts a new epoch at sequence 0.',
        sources: ['TransactionManager'],
      },
      'PC-16': {
        statement:
          'The producer retries OUT_OF_ORDER_SEQUENCE_NUMBER. If no earlier batch can fill the gap, it starts a new epoch and renumbers its batches. The application is not told that acknowledged records may be missing.',
        sources: ['TransactionManager'],
      },
      'PC-17': {
        statement:
          'TCP delivers each direction of a connection in order, and a client matches each response to its oldest open request. A late message holds up those behind it. Nothing behind a lost message is delivered, so the client needs a new connection.',
        sources: ['NetworkClient', 'InFlightRequests'],
      },
    },
    'Consumer client': {
      'CC-1': {
        statement:
          'A consumer’s position is the next offset to read, together with the leader epoch of the last record read. The consumer sends requests only while the application calls poll().',
        sources: ['SubscriptionState'],
      },
      'CC-2': {
        statement:
          'A consumer without a position follows auto.offset.reset. It starts at the log start offset for earliest and at the high watermark for latest, and throws NoOffsetForPartitionException for none.',
        sources: ['SubscriptionState', 'OffsetFetcherUtils'],
      },
      'CC-3': {
        statement:
          'A consumer’s fetch returns records below the high watermark, or waits up to fetch.max.wait.ms for some. The position advances when poll() returns them.',
        sources: ['AbstractFetch', 'FetchCollector'],
      },
      'CC-4': {
        statement:
          'After a leadership error or a lost connection, the consumer refreshes its metadata and fetches again. Meanwhile, poll() returns no records and throws nothing.',
        sources: ['FetchCollector', 'AbstractFetch'],
      },
      'CC-5': {
        statement:
          'In a new leader epoch, the consumer first sends OffsetForLeaderEpoch for the epoch of its last record. It resumes fetching if that epoch ends at or after its position.',
        sources: ['SubscriptionState', 'KIP-320'],
      },
      'CC-6': {
        statement:
          'If the epoch ends before the position, the consumer has read records that no longer exist. With earliest or latest, it silently moves back to where the logs diverge. With none, poll() throws LogTruncationException.',
        sources: ['SubscriptionState', 'KIP-320'],
      },
      'CC-7': {
        statement:
          'A seek or a reset leaves the position without a leader epoch until the next record is read. Such a position is not validated, so the consumer can miss a truncation.',
        sources: ['OffsetFetcherUtils', 'ClassicKafkaConsumer'],
      },
      'CC-8': {
        statement:
          'A position outside the leader’s log gets OFFSET_OUT_OF_RANGE. The consumer then resets its position, or throws OffsetOutOfRangeException if auto.offset.reset is none.',
        sources: ['FetchCollector'],
      },
    },
  },
} as const satisfies RuleReference;
