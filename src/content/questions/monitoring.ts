import { step, comparison, type QuestionGroup } from './entry';

/** Questions about ISR metrics and edge cases. */
export const monitoringQuestions: readonly QuestionGroup[] = [
  {
    id: 'meters',
    title: 'Metrics to monitor',
    questions: [
      {
        id: 'shrinks-per-second',
        ask: 'What do IsrShrinksPerSec and IsrExpandsPerSec count?',
        belief:
          'They count how often replicas leave and join the ISR. A sustained rate means that followers are flapping.',
        verdict: 'loose',
        exact:
          'They count only the changes that the leader proposed, and only if the response reached the leader before the metadata record did. When the controller removes a dead broker, neither metric counts it.',
        keywords: ['metrics', 'monitoring', 'alert'],
        covers: ['12'],
        shown: [step('slow-follower', 'answered'), step('dead-follower', 'fenced')],
      },
      {
        id: 'under-replicated',
        ask: 'When is a partition under-replicated?',
        belief:
          'A partition is under-replicated when its ISR is smaller than its replica set. A healthy cluster has no such partitions.',
        verdict: 'right',
        exact:
          'Each broker counts the partitions that it leads, using the confirmed ISR. No broker counts a partition that has no leader.',
        keywords: ['UnderReplicatedPartitions', 'metrics', 'monitoring', 'alert'],
        covers: [],
        shown: [step('dead-follower', 'learned'), step('last-replica-standing', 'nobody')],
      },
      {
        id: 'under-minimum',
        ask: 'What fails when UnderMinIsrPartitionCount is above 0?',
        belief: 'Writes fail.',
        verdict: 'loose',
        exact:
          'Only acks=all writes fail. Writes with acks=1 and acks=0 are accepted, but since Kafka 3.7 consumers cannot read them yet. The metric caps min.insync.replicas at the number of replicas, and it does not count leaderless partitions.',
        keywords: ['metrics', 'monitoring', 'alert'],
        covers: ['13'],
        shown: [step('unreadable-below-min-isr', 'not read'), comparison('visible-below-minimum')],
      },
    ],
  },
  {
    id: 'edge-cases',
    title: 'Edge cases',
    questions: [
      {
        id: 'flapping',
        ask: 'Why does a follower keep leaving and rejoining the ISR?',
        belief:
          'Its lag is close to replica.lag.time.max.ms. Raise the limit, or find out why the follower is slow.',
        verdict: 'loose',
        exact:
          'There is another cause when the ISR is below min.insync.replicas. The high watermark is stalled, so a follower that is far behind can reach it with one fetch and rejoin. The next ISR check removes the follower again (KAFKA-19996).',
        keywords: ['flapping', 'ISR shrink', 'ISR expansion', 'unstable ISR'],
        covers: [],
        shown: [step('isr-flapping', 'in'), step('isr-flapping', 'out')],
      },
      {
        id: 'leader-dies-meanwhile',
        ask: 'If the leader dies while proposing a smaller ISR, which replica can be elected?',
        belief:
          'Only a member of the committed ISR can be elected, unless unclean leader election is enabled.',
        verdict: 'loose',
        exact:
          'Even with unclean election disabled, the controller can elect an ELR member when the ISR is empty, or the last known leader as a last resort. The ELR is enabled on new clusters from Kafka 4.1.',
        covers: ['14'],
        shown: [
          step('unconfirmed-shrink', 'elected'),
          step('last-isr-member-without-elr', '1 leads'),
          step('last-known-leader', 'elected'),
          comparison('eligible-leader-replicas'),
          comparison('last-known-leader-alive'),
        ],
      },
    ],
  },
];
