import { number } from '#i18n/format';
import type { Translation } from '#i18n/messages';
import type { clusterSample as english } from './cluster-sample';

/** Chinese of cluster-sample.ts. */
export const clusterSample: Translation<typeof english> = {
  watchButton: '观看过程',
  runTitle: (brokers) => `抽样：停止 ${brokers}`,
  label: '这只是抽样。',
  explanation: (count, total) =>
    `它按真实的副本和 ISR，模拟了你的 ${number(total)} 个分区中的 ${count} 个。`,
  column: (name, real) => `${name}（即你的 ${real}）`,
  zone: (position, real) => `可用区 ${position} 代表你的可用区${real}。`,
  offline: (column) => `${column}离线。`,
  belowMinIsr: (column) => `${column}拒绝写入。`,
  newLeader: (column) => `${column}更换 leader。`,
  underReplicated: (column) => `${column}失去一个 follower。`,
  unaffected: (column) => `${column}不受这次停止的影响。`,
  onlySomeStop: (brokers) => `在你选择的 broker 中，这些分区只涉及 ${brokers}。`,
  heldFetches: '为了像你的集群那样让 follower 留在 ISR 之外，运行中扣住了它的拉取请求。',
  alreadyDown: (brokers) =>
    `输入中有 leader 的分区都没有 ${brokers} 的同步副本，因此运行开始时已将其停止。`,
  assumesMinIsr: '输入未证实的 min.insync.replicas 使用假定值。',
  notShown: (effects) => `抽样省略了“${effects}”，因为这类分区无法放进同一次运行。`,
  noSample:
    '这次停止不影响任何可以模拟的分区。运行需要一个有 leader、有 ISR 且最多有六个已知副本的分区。请选择其他 broker，或添加 describe 输出。',
};
