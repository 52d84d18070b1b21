import type { Translation } from '#i18n/messages';
import type { routes as english } from './routes';

export const routes: Translation<typeof english> = {
  cannotBeDecoded: (text) => `“${text}”无法解码`,
  tooManyParts: (rest) => `模型、场景和帧之后不应再有“${rest}”`,
  invalidName: (name) => `“${name}”不是有效的名称`,
  invalidFrame: (at) => `“${at}”不是帧号`,
  kips: '每个 KIP 改变了什么',
  versus: 'MiniKafka 与 Kafka 对比',
  compare: '比较',
  questions: '问答',
  fidelity: '模拟有多准确？',
  rules: '规则',
  playlists: '讲座',
  glossary: '词汇表',
  handout: '讲义',
  transcript: '文字稿',
  home: '看懂 Kafka 的副本复制',
  recap: '教程回顾',
  chapter: 'MiniKafka 第 6 章：ISR 与隔离',
  library: '学习',
  sandbox: '沙盒',
  teach: '教学',
  'your-cluster': '你的集群',
};
