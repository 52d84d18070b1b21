import type { Chapter } from './scenario';
import type { LessonTexts } from '../i18n/lesson-texts';
import { exercises } from './exercise.zh';
import { texts as capturedSet } from '../models/minikafka/scenarios/zh/captured-set';
import { texts as minInsync } from '../models/minikafka/scenarios/zh/min-insync';
import { texts as shrinkRecoverFence } from '../models/minikafka/scenarios/zh/shrink-recover-fence';
import { texts as threePredicates } from '../models/minikafka/scenarios/zh/three-predicates';
import { texts as twoWays } from '../models/minikafka/scenarios/zh/two-ways-acks-all-fails';

const chapters: Readonly<Record<Chapter, string>> = {
  Templates: '模板',
  '6 · ISR and fencing': '6 · ISR 与隔离',
  Commit: '提交',
  'Falling out': '掉出 ISR',
  'Coming back': '回到 ISR',
  'Losing the leader': '失去 leader',
  'Losing everybody': '失去全部副本',
  'Promises to producers': '对生产者的承诺',
  'What older Kafkas got wrong': '旧版 Kafka 的错误',
  'Found by random walks': '随机游走发现的错误',
};

/** The Chinese lesson texts: chapter titles, exercises and the first scenarios of the list. */
export const lessons: LessonTexts = {
  chapters,
  exercises,
  scenarios: {
    'shrink-recover-fence': shrinkRecoverFence,
    'three-predicates': threePredicates,
    'two-ways-acks-all-fails': twoWays,
    'captured-set': capturedSet,
    'min-insync': minInsync,
  },
};
