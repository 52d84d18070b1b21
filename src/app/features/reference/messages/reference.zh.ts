import type { Translation } from '#i18n/messages';
import type { reference as english } from './reference';

export const reference: Translation<typeof english> = {
  kipsIntroduction:
    '同样的命令，由模型分别按变更前和变更后的规则运行，并排显示。每个比较都在两次运行分开的那一帧打开。',
  loading: '正在加载变更…',
  recordedHeading: '真实集群的表现',
  recordedNote:
    '见于 0.10、1.1、3.6、4.0 和 4.4 的集群。两边都由模型算出，介于其间的版本也是如此。',
  versionByVersion: '逐个版本',
  versionsNote: '一次一条规则：其余都是 Kafka 4.4 的（unclean 设置一项是 4.0 的）。',
  generation: '版本代',
  change: '变更',
  effectColumn: '改变了什么',
  baselineNote:
    '起点：没有 leader epoch。follower 把日志截断到自己的高水位，leader 自己把 ISR 写入 ZooKeeper（在模型里，它申请的 ISR 立即生效）。',
  loadFailed: '变更没能加载。请重新加载页面。',
  verdictCorrect: '正确',
  verdictIncomplete: '不完整',
  verdictWrong: '在 Kafka 4 中并非如此',
  questionsIntroduction:
    'follower 怎样掉出 ISR，怎样回来，由谁决定，又告诉了谁？通常的说法、Kafka 4 中的确切情况，以及能看到它的地方。',
  commonExplanationLabel: '通常的说法',
  kafkaLabel: 'Kafka 4',
  fullAnswerLink: '阅读完整解答（英文）',
  scenarioLinksName: '去看',
  stepLink: (text, step) => `${text}，步骤“${step}”`,
  comparisonLink: (title, name, name2) => `${title}：${name}与${name2}`,
};
