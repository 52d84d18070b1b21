import { step, type AskedQuestion } from './entry';

export const replaceABroker: AskedQuestion = {
  id: 'how-do-i-replace-a-dead-broker',
  ask: 'How do I replace a dead broker?',
  belief: 'Kafka copies a dead broker’s replicas to the other brokers.',
  verdict: 'wrong',
  exact:
    'Kafka elects new leaders, but it never moves a replica by itself. Start the new machine with the same node.id, and it fetches its replicas from their leaders. With a new id, you have to reassign every partition of the old broker. First make sure that each partition has a leader.',
  keywords: ['broker permanently lost'],
  covers: [],
  shown: [step('moving-a-replica', 'copying')],
  sections: [
    {
      title: 'First, look for offline partitions',
      text: 'Run kafka-topics.sh --describe --unavailable-partitions. If it lists a partition of the dead broker, that broker may have had the only complete log. Do not start its id with an empty disk: it can be elected, and the other replicas then truncate their logs to match. Recover the disk, and back up the partition’s directory of every replica. Then start every broker that is listed in Isr, Elr or LastKnownElr, in that order.',
      messages: ['OFFLINE_PARTITIONS'],
      shown: [step('empty-log-wins-clean-election', 'read')],
    },
    {
      title: 'If a partition is offline and the disk is lost',
      text: 'First start every broker that is listed in Isr or Elr, except the dead one. A follower in the ELR that did not crash has every committed record, and is elected without loss. If the partition stays offline, decide on an unclean election before the empty replacement starts, because Kafka can elect the replacement as the last ISR member or the last known leader. Back up every replica’s directory of the partition, and compare their logs with kafka-dump-log.sh. An unclean election takes the first running replica in the list, so start the one with the most complete log, and stop any that come before it. Check first that their other partitions can spare them. Then run kafka-leader-election.sh --election-type unclean for that partition. Any acknowledged records that the new leader lacks are lost.',
      messages: ['ELECTED_FROM_ELR', 'UNCLEAN_LEADER_ELECTION'],
      shown: [step('elr-prevents-data-loss', '3 leads'), step('last-replica-standing', 'elected')],
    },
    {
      title: 'With the same id',
      text: 'Make sure that the old process cannot come back. Give the new machine the same node.id and broker.rack, run kafka-storage.sh format with the existing cluster’s id, and start it. The controller accepts it once the old broker’s session has expired. It fetches each log from its leader, and rejoins each ISR when it has caught up.',
      messages: ['DUPLICATE_BROKER_REGISTRATION'],
      shown: [],
    },
    {
      title: 'With a new id',
      text: 'A new broker gets no existing partitions. Write a plan that replaces the old id in every list of replicas, including those of __consumer_offsets, and run kafka-reassign-partitions.sh --execute without --throttle. Once --verify reports that every move is complete, remove the old id with kafka-cluster.sh unregister.',
      messages: [],
      shown: [step('moving-a-replica', 'complete')],
    },
    {
      title: 'To throttle that reassignment',
      text: 'The option --throttle also tries to configure the dead broker, and times out before anything moves (KAFKA-13392). Set the throttle with kafka-configs.sh before you execute the plan. On each live broker, set leader.replication.throttled.rate and follower.replication.throttled.rate, above the rate of writes. On each topic, list the present replicas in leader.replication.throttled.replicas and the new ones in follower.replication.throttled.replicas, as PARTITION:BROKER pairs. At the end, --verify removes all four settings.',
      messages: ['NODE_ASSIGNMENT_TIMED_OUT'],
      shown: [step('throttle-too-low', 'behind')],
    },
    {
      title: 'Wait until every ISR is complete',
      text: 'Stop no other broker until kafka-topics.sh --describe --under-replicated-partitions lists nothing. The new broker leads its share of the partitions after the next preferred leader election.',
      messages: [],
      shown: [step('leader-imbalance', 'waiting')],
    },
    {
      title: 'If the machine was also a controller',
      text: 'Do not format or start its replacement until a majority of the controllers has all committed metadata, which kafka-metadata-quorum.sh describe --replication shows. Follow the KRaft documentation of your release, because isrscope does not model changes to the quorum.',
      messages: [],
      shown: [],
    },
  ],
};
