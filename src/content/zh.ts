import type { Chapter } from '#lessons/scenario';
import type { LessonTexts, ScenarioTexts } from '#i18n/lesson-texts';
import { byScenario } from './document-name';
import { exercises } from './exercises.zh';

const translations = import.meta.glob<ScenarioTexts>(
  ['./course/*.zh.md', './scenarios/*/*.zh.md'],
  {
    eager: true,
    import: 'default',
  },
);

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

/** The Chinese lesson texts: chapter titles, exercises, the course and some of the other scenarios. */
export const lessons: LessonTexts = {
  chapters,
  exercises,
  scenarios: Object.fromEntries(byScenario(translations)),
};
