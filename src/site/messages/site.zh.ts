import type { Translation } from '../../i18n/messages';
import type { site as english } from './site';

export const site: Translation<typeof english> = {
  homeTitle: '看懂 Kafka 的复制机制',
  homeDescription: '关于 Kafka 复制的动画课程和模拟器：ISR、高水位、leader epoch 和故障转移。',
  needsScript: '模拟器需要 JavaScript。下面的课程不需要它也能阅读。',
  bookTitle: '图解 Kafka 复制机制',
  bookLead:
    'Kafka 说你的记录已经保存。这些图解课程说明这句话保证了什么、broker 如何做到，以及已保存的记录何时仍会丢失。',
  bookAudience: '只要用过 Kafka 客户端就能读懂。每张图都来自一个与真实 Kafka 集群核对过的模拟器。',
  reference: '参考',
  glossaryDescription: '用平实的语言解释 Kafka 复制的术语，从 ISR、高水位到 leader epoch 和隔离。',
  legendDescription: '图中每种标记和颜色的含义。',
  questionsDescription:
    '关于 Kafka ISR 的常见问题：通常的解释、Kafka 4 的实际行为，以及演示它的场景。',
  miniKafkaTitle: (title) => `${title}（MiniKafka）`,
  lessonOf: (number, count) => `第 ${number} 课，共 ${count} 课`,
  onThisPage: '本页内容',
  openInPlayer: '在播放器中打开',
  openStepInPlayer: (step) => `在播放器中打开：${step}`,
  play: '播放这一步',
  starting: '正在启动…',
  stop: '停止',
  loadFailed: '无法加载模拟器。请检查网络连接，然后刷新页面。',
  showAnswer: '显示答案',
  tryTitle: (question) => `试一试：${question}`,
  sliderNeedsScript: '滑块需要 JavaScript。图表显示了它的全部结果。',
  dashedLine: (options) => `虚线（${options}）`,
  takeaway: '要点',
  related: '深入了解',
  otherPages: '其他页面',
  previous: '上一篇',
  next: '下一篇',
  contents: '目录',
};
