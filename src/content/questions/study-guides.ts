import deletedSegments from '#texts/question-deleted-segments';
import readWrite from '#texts/question-read-write';
import remoteLeo from '#texts/question-remote-leo';
import replicaSets from '#texts/question-replica-sets';
import truncation from '#texts/question-truncation';
import twoReplicas from '#texts/question-two-replicas';
import { comparison, step, type QuestionGroup } from './entry';
import { translatedQuestion } from './translated';

/** What study guides teach and interviews ask, in the words that they use. */
export const studyGuideQuestions: readonly QuestionGroup[] = [
  {
    id: 'study-guides',
    title: 'From study guides and interviews',
    questions: [
      translatedQuestion(replicaSets, {
        id: 'ar-isr-and-osr',
        verdict: 'right',
        keywords: ['AR', 'OSR', 'assigned replicas'],
        shown: [step('follower-leaves-the-isr', 'confirmed')],
      }),
      translatedQuestion(remoteLeo, {
        id: 'what-is-the-remote-leo',
        verdict: 'loose',
        keywords: ['remote LEO', 'remote replica', 'update LEO and high watermark'],
        shown: [step('how-a-record-is-committed', 'tracked')],
        sections: {
          fetch: { shown: [step('commit-takes-two-fetches', 'stored')] },
          leader: { shown: [step('commit-takes-two-fetches', 'counted')] },
          follower: { shown: [step('commit-takes-two-fetches', 'told')] },
        },
      }),
      translatedQuestion(truncation, {
        id: 'does-a-follower-truncate-to-the-high-watermark',
        verdict: 'wrong',
        keywords: ['KIP-101', 'KIP-279', 'leader epoch'],
        shown: [step('log-truncation', 'truncated'), comparison('truncation-by-epoch')],
        sections: {
          loss: { shown: [step('truncation-to-high-watermark', 'cut'), comparison('lost-record')] },
          divergence: {
            shown: [step('divergence-after-two-crashes', 'diverged'), comparison('two-crashes')],
          },
          today: { shown: [step('divergence-in-equal-length-logs', 'b is cut')] },
          remains: { shown: [comparison('diverged')] },
        },
      }),
      translatedQuestion(twoReplicas, {
        id: 'are-two-replicas-enough',
        verdict: 'loose',
        keywords: ['replication factor 2', 'enough replicas for production'],
        shown: [step('two-replicas', 'rejected')],
        sections: {
          strict: { messages: ['NOT_ENOUGH_REPLICAS'], shown: [step('two-replicas', 'rejected')] },
          lenient: { shown: [step('two-replicas', 'lost')] },
          three: { shown: [step('rolling-restart', 'one away')] },
          enough: { shown: [step('raising-the-replication-factor', 'rejected')] },
        },
      }),
      translatedQuestion(deletedSegments, {
        id: 'catching-up-after-old-segments-are-deleted',
        verdict: 'loose',
        keywords: [
          'deleted segments',
          'retention expired',
          'log start offset',
          'broker down for a long time',
          'resync',
        ],
        shown: [step('follower-behind-the-log-start', 'reset')],
        sections: {
          restart: {
            messages: ['OFFSET_OUT_OF_RANGE'],
            shown: [step('follower-behind-the-log-start', 'rejected')],
          },
          safe: { shown: [step('retention-and-high-watermark', 'kept')] },
          cost: { shown: [step('follower-behind-the-log-start', 'back')] },
        },
      }),
      translatedQuestion(readWrite, {
        id: 'why-no-read-write-splitting',
        verdict: 'wrong',
        keywords: ['read/write splitting', 'read/write separation'],
        shown: [step('reading-from-a-follower', 'not yet')],
        sections: {
          partitions: { shown: [step('topic-across-brokers', 'other keys')] },
          later: { shown: [step('reading-from-a-follower', 'visible')] },
          nearby: { shown: [step('reading-from-a-follower', 'redirected')] },
        },
      }),
    ],
  },
];
