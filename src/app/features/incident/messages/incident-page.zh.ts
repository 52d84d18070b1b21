import type { Translation } from '../../../../i18n/messages';
import type { incidentPage as english } from './incident-page';

/** Chinese of incident-page.ts. */
export const incidentPage: Translation<typeof english> = {
  overviewTitle: (count) => `找到 ${count} 个分区`,
  summaryTitle: '摘要',
  restartTitle: '哪个 broker 可以重启？',
  restartAnswer: (brokers, answer) => `${brokers}：${answer}。`,
  allBrokersButton: '所有 broker',
  exampleNote: '示例：一个真实 Kafka 4.4 集群的三个 broker 相继下线。',
  sharedNote: '这是分享的事件，只包含状态，不包含日志行。',
  addButton: '添加更多日志',
  shareButton: '分享',
  ownLogsLink: '解读你自己的日志',
  allPartitionsLink: (count) => `全部 ${count} 个分区`,
  backButton: '上一步',
  nextButton: '下一步',
  evidenceTitle: '证据',
  panelName: '详情',
  thisEvent: '当前事件',
  allEvents: (count) => `全部 ${count} 个事件`,
  earlierButton: '更早的事件',
  laterButton: '更晚的事件',
  causesTitle: '可能的原因',
  checkTitle: '如何区分：',
  lessonLink: '课程',
  namedLessonLink: (title) => `课程：${title}`,
  linePlace: (file, line) => `${file}，第 ${line} 行`,
  lineNotKept: '（未保留这一行的内容。）',
  moreLines: (count) => `另外 ${count} 行`,
  linesNotListed: (count) => `另有 ${count} 行内容相同。`,
};
