/** The rules for several partitions, as a topic of the Kafka model's rule reference. */
export const clusterRuleTopics = {
  'Several partitions': {
    'MP-1': {
      name: 'Placing replicas',
      statement:
        'Each topic starts at a random broker, whatever the brokers already hold. Each partition takes the next brokers of a ring, one step further than the partition before it. The ring is shuffled after as many partitions as there are brokers.',
      sources: ['StripedReplicaPlacer.place'],
    },
    'MP-2': {
      name: 'Placing replicas over racks',
      statement:
        'A partition’s replicas cover as many racks as they can. The first replica rotates over the racks, so racks of different sizes give an uneven load. Explicit assignments are not checked against racks.',
      sources: ['StripedReplicaPlacer.RackList.place'],
    },
    'MP-3': {
      name: 'What partitions share',
      statement:
        'A broker has one registration, session and position in the metadata log, and one timer each for checkpoints and ISR checks. Leader, epochs, ISR, ELR, log and producer sequences belong to a partition, and min.insync.replicas to a topic.',
      sources: ['BrokerLifecycleManager', 'ReplicaManager.startup'],
    },
    'MP-4': {
      name: 'One fetch for each leader',
      statement:
        'A follower has at most one fetch outstanding to each broker, which covers all partitions of that leader that are not backing off. A new partition waits for the next request.',
      sources: [
        'AbstractFetcherManager.addFetcherForPartitions',
        'RemoteLeaderEndPoint.buildFetch',
      ],
    },
    'MP-5': {
      name: 'One response for a parked fetch',
      statement:
        'Records, an error or a divergence in any partition complete the whole fetch, with every partition’s high watermark.',
      sources: ['DelayedFetch.tryComplete'],
    },
    'MP-6': {
      name: 'Back-off by partition',
      statement:
        'A partition’s error keeps only that partition out of fetches, for replica.fetch.backoff.ms. A failed request delays all of its partitions.',
      sources: ['AbstractFetcherThread.processFetchRequest'],
    },
    'MP-7': {
      name: 'Proposals share a request',
      statement:
        'A broker has one AlterPartition request in flight. Proposals that are made meanwhile share the next request, and each is accepted or rejected separately.',
      sources: ['DefaultAlterPartitionManager.maybePropagateIsrChanges'],
    },
    'MP-8': {
      name: 'A broker leaves every ISR at once',
      statement:
        'Fencing or a controlled shutdown changes every partition that has the broker in its ISR. Each partition that it led holds its own election, even if that leaves it without a leader.',
      sources: ['ReplicationControlManager.generateLeaderAndIsrUpdates'],
    },
    'MP-9': {
      name: 'A shutdown always completes',
      statement:
        'A controlled shutdown completes even if the broker is the last member of an ISR. That partition loses its leader, and the broker enters its ELR.',
      sources: ['ReplicationControlManager.handleBrokerInControlledShutdown'],
    },
    'MP-10': {
      name: 'A broker returns as a follower',
      statement:
        'Unfencing a broker holds elections only for partitions without a leader. It rejoins each other ISR separately, so the last broker of a rolling restart leads nothing.',
      sources: ['ReplicationControlManager.handleBrokerUnfenced'],
    },
    'MP-11': {
      name: 'Preferred election of many partitions',
      statement:
        'An operator’s request has one result for each partition. The periodic election moves every partition to its first replica, once that is in the ISR.',
      sources: ['ReplicationControlManager.maybeBalancePartitionLeaders'],
    },
    'MP-12': {
      name: 'Gauges count partitions',
      statement:
        'A broker counts under-replicated partitions, and those at or below the minimum ISR, only among those that it leads. A partition without a leader is counted by the controller alone.',
      sources: ['ReplicaManager.leaderPartitionsIterator'],
    },
    'MP-13': {
      name: 'Filters of kafka-topics',
      statement:
        'The filters of kafka-topics --describe use the configured min.insync.replicas, and the gauges cap it at the replication factor. The two can therefore disagree.',
      sources: ['TopicCommand.PartitionDescription'],
    },
    'MP-14': {
      name: 'Partition of a key',
      statement:
        'A record’s partition is the murmur2 hash of its key, modulo the number of all partitions. If that partition has no leader, the record waits or expires while other keys succeed.',
      sources: ['BuiltInPartitioner.partitionForKey'],
    },
    'MP-15': {
      name: 'Partition without a key',
      statement:
        'A producer stays with one partition for about batch.size bytes. It then draws again among those with a leader, and favours short queues. A queued record never changes its partition.',
      sources: ['BuiltInPartitioner.nextPartition'],
    },
    'MP-16': {
      name: 'One produce request for each leader',
      statement:
        'A request carries one batch for each ready partition of its leader. The results are separate, but the response waits for the slowest, and so do later requests on that connection.',
      sources: ['RecordAccumulator.drain', 'DelayedProduce.tryComplete'],
    },
    'MP-17': {
      name: 'Whether a broker can be restarted',
      statement:
        'Strimzi’s operator does not restart a broker that is in an ISR at min.insync.replicas, or that holds a replica of a partition below it. It ignores partitions with no more replicas than that minimum. Kafka itself makes no such check.',
      sources: ['KafkaAvailability.wouldAffectAvailability'],
    },
  },
} as const;
