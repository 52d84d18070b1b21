import type { Chapter } from './scenario';
import type { LessonTexts } from '../i18n/lesson-texts';
import { exercises } from './exercise.zh';
import { texts as acksAndMinIsr } from '../models/kafka/scenarios/zh/acks-and-min-isr';
import { texts as deposedLeaderIsFenced } from '../models/kafka/scenarios/zh/deposed-leader-is-fenced';
import { texts as followerLeavesTheIsr } from '../models/kafka/scenarios/zh/follower-leaves-the-isr';
import { texts as followerRejoinsTheIsr } from '../models/kafka/scenarios/zh/follower-rejoins-the-isr';
import { texts as howARecordIsCommitted } from '../models/kafka/scenarios/zh/how-a-record-is-committed';
import { texts as leaderAndFollowers } from '../models/kafka/scenarios/zh/leader-and-followers';
import { texts as leaderFailover } from '../models/kafka/scenarios/zh/leader-failover';
import { texts as logTruncation } from '../models/kafka/scenarios/zh/log-truncation';
import { texts as retriesAndIdempotence } from '../models/kafka/scenarios/zh/retries-and-idempotence';
import { texts as uncleanLeaderElection } from '../models/kafka/scenarios/zh/unclean-leader-election';
import { texts as capturedSet } from '../models/minikafka/scenarios/zh/captured-set';
import { texts as minInsync } from '../models/minikafka/scenarios/zh/min-insync';
import { texts as shrinkRecoverFence } from '../models/minikafka/scenarios/zh/shrink-recover-fence';
import { texts as threePredicates } from '../models/minikafka/scenarios/zh/three-predicates';
import { texts as twoWays } from '../models/minikafka/scenarios/zh/two-ways-acks-all-fails';

const chapters: Readonly<Record<Chapter, string>> = {
  Templates: '模板',
  'My lessons': '我的课程',
  'The course': '课程',
  'MiniKafka: ISR and fencing': 'MiniKafka：ISR 与隔离',
  'Committing records': '提交',
  'Leaving the ISR': '掉出 ISR',
  'Rejoining the ISR': '回到 ISR',
  'Leader failover': 'leader 故障转移',
  'Losing every in-sync replica': '失去全部同步副本',
  'Producer guarantees': '对生产者的保证',
  'Clients, reassignment and retention': '客户端、副本重分配与日志保留',
  'Bugs fixed in earlier Kafka releases': '旧版 Kafka 中已修复的缺陷',
  'Counterexamples found by random testing': '随机测试发现的反例',
};

/** The Chinese lesson texts: chapter titles, exercises, the course and the first MiniKafka scenarios. */
export const lessons: LessonTexts = {
  chapters,
  exercises,
  scenarios: {
    'leader-and-followers': leaderAndFollowers,
    'how-a-record-is-committed': howARecordIsCommitted,
    'acks-and-min-isr': acksAndMinIsr,
    'follower-leaves-the-isr': followerLeavesTheIsr,
    'follower-rejoins-the-isr': followerRejoinsTheIsr,
    'leader-failover': leaderFailover,
    'deposed-leader-is-fenced': deposedLeaderIsFenced,
    'log-truncation': logTruncation,
    'unclean-leader-election': uncleanLeaderElection,
    'retries-and-idempotence': retriesAndIdempotence,
    'shrink-recover-fence': shrinkRecoverFence,
    'three-predicates': threePredicates,
    'two-ways-acks-all-fails': twoWays,
    'captured-set': capturedSet,
    'min-insync': minInsync,
  },
};
