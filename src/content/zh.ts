import type { Chapter } from '#lessons/scenario';
import type { LessonTexts, ScenarioTexts } from '#i18n/lesson-texts';
import { byLesson } from './course/by-lesson';
import { exercises } from './exercises.zh';
import { texts as failedLogDirStallsWrites } from './library/kafka/zh/failed-log-dir-stalls-writes';
import { texts as replicationInOneMinute } from './library/kafka/zh/replication-in-one-minute';
import { texts as slowLeaderDisk } from './library/kafka/zh/slow-leader-disk';
import { texts as slowDiskFlapping } from './library/kafka/zh/slow-disk-flapping';
import { texts as consumerOnAFrozenFollower } from './library/kafka/zh/consumer-on-a-frozen-follower';
import { texts as throttleTooLow } from './library/kafka/zh/throttle-too-low';
import { texts as reassignmentTargetIsDown } from './library/kafka/zh/reassignment-target-is-down';
import { texts as capturedSet } from './library/minikafka/zh/captured-set';
import { texts as fenceAStaleLeader } from './library/minikafka/zh/fence-a-stale-leader';
import { texts as minInsync } from './library/minikafka/zh/min-insync';
import { texts as restartAndPromote } from './library/minikafka/zh/restart-and-promote';
import { texts as shrinkRecoverFence } from './library/minikafka/zh/shrink-recover-fence';
import { texts as threePredicates } from './library/minikafka/zh/three-predicates';
import { texts as twoWays } from './library/minikafka/zh/two-ways-acks-all-fails';

const course = import.meta.glob<ScenarioTexts>('./course/*/lesson.zh.ts', {
  eager: true,
  import: 'texts',
});

const chapters: Readonly<Record<Chapter, string>> = {
  Templates: '模板',
  'My lessons': '我的课程',
  'The course': '教程',
  'MiniKafka: ISR and fencing': 'MiniKafka：ISR 与隔离',
  Overview: '概览',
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
    ...Object.fromEntries(byLesson(course)),
    'shrink-recover-fence': shrinkRecoverFence,
    'three-predicates': threePredicates,
    'two-ways-acks-all-fails': twoWays,
    'captured-set': capturedSet,
    'fence-a-stale-leader': fenceAStaleLeader,
    'restart-and-promote': restartAndPromote,
    'min-insync': minInsync,
    'replication-in-one-minute': replicationInOneMinute,
    'failed-log-dir-stalls-writes': failedLogDirStallsWrites,
    'slow-leader-disk': slowLeaderDisk,
    'slow-disk-flapping': slowDiskFlapping,
    'consumer-on-a-frozen-follower': consumerOnAFrozenFollower,
    'throttle-too-low': throttleTooLow,
    'reassignment-target-is-down': reassignmentTargetIsDown,
  },
};
