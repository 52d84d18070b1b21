import type { Translation } from '../../../../i18n/messages';
import type { reference as english } from './reference';

export const reference: Translation<typeof english> = {
  theSameCommandsRun:
    '同样的命令，由模型分别按变更前和变更后的规则运行，并排显示。每个比较都在两次运行分开的那一帧打开。',
  loadingTheChanges: '正在加载变更…',
  whatRealClustersDid: '真实集群的表现',
  recordedOnClustersOf:
    '见于 0.10、1.1、3.6、4.0 和 4.4 的集群。两边都由模型算出，介于其间的版本也是如此。',
  versionByVersion: '逐个版本',
  oneRuleAtA: '一次一条规则：其余都是 Kafka 4.4 的（unclean 设置一项是 4.0 的）。',
  generation: '版本代',
  change: '变更',
  whatItChanged: '改变了什么',
  whereItBeginsNo:
    '起点：没有 leader epoch。follower 把日志截断到自己的高水位，leader 自己把 ISR 写入 ZooKeeper（在模型里，它申请的 ISR 立即生效）。',
  theChangesCouldNot: '变更没能加载。请重新加载页面。',
  right: '正确',
  notTheWholeStory: '不完整',
  notSoInKafka: '在 Kafka 4 中并非如此',
  howDoesAFollower:
    'follower 怎样掉出 ISR，怎样回来，由谁决定，又告诉了谁？通常的说法、Kafka 4 中的确切情况，以及能看到它的地方。',
  oneReads: '通常的说法',
  kafka: 'Kafka 4',
  seeIt: '去看',
  at: (text, beat) => `${text}，节拍“${beat}”`,
  and: (title, name, name2) => `${title}：${name}与${name2}`,
};
