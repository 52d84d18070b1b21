import type { Chapter } from '../lessons/scenario';
import type { LessonTexts } from '../i18n/lesson-texts';
import { exercises } from './exercises.zh';
import { texts as acksAndMinIsr } from './course/03-acks-and-min-isr/lesson.zh';
import { texts as deposedLeaderIsFenced } from './course/07-deposed-leader-is-fenced/lesson.zh';
import { texts as diskFailure } from './course/15-disk-failure/lesson.zh';
import { texts as followerLeavesTheIsr } from './course/04-follower-leaves-the-isr/lesson.zh';
import { texts as followerRejoinsTheIsr } from './course/05-follower-rejoins-the-isr/lesson.zh';
import { texts as howARecordIsCommitted } from './course/02-how-a-record-is-committed/lesson.zh';
import { texts as leaderAndFollowers } from './course/01-leader-and-followers/lesson.zh';
import { texts as leaderFailover } from './course/06-leader-failover/lesson.zh';
import { texts as leaderImbalance } from './course/14-leader-imbalance/lesson.zh';
import { texts as logTruncation } from './course/08-log-truncation/lesson.zh';
import { texts as movingAReplica } from './course/17-moving-a-replica/lesson.zh';
import { texts as oneCrashManyPartitions } from './course/12-one-crash-many-partitions/lesson.zh';
import { texts as readingFromAFollower } from './course/16-reading-from-a-follower/lesson.zh';
import { texts as restartingACluster } from './course/13-restarting-a-cluster/lesson.zh';
import { texts as retriesAndIdempotence } from './course/10-retries-and-idempotence/lesson.zh';
import { texts as topicAcrossBrokers } from './course/11-topic-across-brokers/lesson.zh';
import { texts as uncleanLeaderElection } from './course/09-unclean-leader-election/lesson.zh';
import { texts as failedLogDirStallsWrites } from './library/kafka/zh/failed-log-dir-stalls-writes';
import { texts as slowLeaderDisk } from './library/kafka/zh/slow-leader-disk';
import { texts as slowDiskFlapping } from './library/kafka/zh/slow-disk-flapping';
import { texts as consumerOnAFrozenFollower } from './library/kafka/zh/consumer-on-a-frozen-follower';
import { texts as throttleTooLow } from './library/kafka/zh/throttle-too-low';
import { texts as reassignmentTargetIsDown } from './library/kafka/zh/reassignment-target-is-down';
import { texts as capturedSet } from './library/minikafka/zh/captured-set';
import { texts as minInsync } from './library/minikafka/zh/min-insync';
import { texts as shrinkRecoverFence } from './library/minikafka/zh/shrink-recover-fence';
import { texts as threePredicates } from './library/minikafka/zh/three-predicates';
import { texts as twoWays } from './library/minikafka/zh/two-ways-acks-all-fails';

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
  'Clients, reassignment and retention': '客户端、副本重新分配与日志保留',
  'Bugs fixed in earlier Kafka releases': '旧版 Kafka 中已修复的缺陷',
  'Counterexamples found by random testing': '随机测试发现的反例',
};

/** The Chinese lesson texts: chapter titles, exercises, the course and some of the library’s scenarios. */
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
    'topic-across-brokers': topicAcrossBrokers,
    'one-crash-many-partitions': oneCrashManyPartitions,
    'restarting-a-cluster': restartingACluster,
    'leader-imbalance': leaderImbalance,
    'disk-failure': diskFailure,
    'reading-from-a-follower': readingFromAFollower,
    'moving-a-replica': movingAReplica,
    'shrink-recover-fence': shrinkRecoverFence,
    'three-predicates': threePredicates,
    'two-ways-acks-all-fails': twoWays,
    'captured-set': capturedSet,
    'min-insync': minInsync,
    'failed-log-dir-stalls-writes': failedLogDirStallsWrites,
    'slow-leader-disk': slowLeaderDisk,
    'slow-disk-flapping': slowDiskFlapping,
    'consumer-on-a-frozen-follower': consumerOnAFrozenFollower,
    'throttle-too-low': throttleTooLow,
    'reassignment-target-is-down': reassignmentTargetIsDown,
  },
};
