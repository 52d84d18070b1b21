import type { Translation } from '../../../../i18n/messages';
import type { library as english } from './library';

export const library: Translation<typeof english> = {
  searchLabel: '搜索场景',
  searchPlaceholder: '搜索症状、错误名、配置项或 KIP',
  searchExamples: '试试：',
  exampleDataLoss: '数据丢失',
  exampleUnderReplicated: '副本不足',
  resultCount: (count) => `找到 ${count} 个场景。`,
  noResults: (query) => `没有与“${query}”匹配的场景。`,
  noResultsAdvice: '请减少关键词，或到下面的页面查找这个主题：',
  clearSearch: '显示全部场景',
  excerpt: (text) => `匹配：${text}`,
  loading: '正在加载场景…',

  courseHeading: '课程',
  courseDescription: '如果你只用过 Kafka 客户端，请从这里开始。',
  kafkaHeading: '深入 Kafka',
  kafkaDescription: '每个场景逐个事件地讲解一种故障或边界情况。',
  minikafkaHeading: 'MiniKafka 教学模型',
  minikafkaDescription: 'MiniKafka 是一个小型的教学实现，它的规则并不总是与 Kafka 相同。',
  chapterLink: (solved, count) => `打开这一章的实验和练习（已完成 ${solved} / ${count}）`,
  historyHeading: '历史缺陷与机器发现的反例',
  historyDescription: '这些场景说明 Kafka 的规则为什么是今天的样子。',
  scenarioCount: (count) => `${count} 个场景`,
  finishedCount: (finished, count) => `已完成 ${finished} / ${count}`,

  beginner: '入门',
  intermediate: '进阶',
  advanced: '高级',
  minutes: (minutes) => `${minutes} 分钟`,
  kafkaRelease: (release) => `Kafka ${release}`,
  kafkaWithOlderRules: (release, count) => `Kafka ${release}，${count} 条规则改回旧行为`,
  begun: '已开始',
  finished: '已完成',
  currentStep: (step, count) => `当前在第 ${step} 步，共 ${count} 步`,
  progressIsLocal:
    '你的进度、运行和课程只保存在这个浏览器里，浏览器可能会删除它们（Safari 会在七天未访问后删除）。请把重要的内容存为文件。',

  myRuns: '我的运行',
  commandCount: (count) => `${count} 条命令`,
  saveRun: (title) => `把“${title}”存为文件`,
  saveTooltip: '存为文件',
  deleteRun: (title) => `删除“${title}”`,
  deleteTooltip: '删除',
  noRuns: '打开沙盒，或在课程的舞台上操作，就会开始你自己的运行。',
  openFile: '打开文件',
};
