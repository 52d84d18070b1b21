import type { Translation } from '#i18n/messages';
import type { replicaLogs as english } from './replica-logs';

export const replicaLogs: Translation<typeof english> = {
  tab: '日志',
  tables: '表格',
  records: '记录',
  fetches: '拉取',
  loading: '正在加载日志…',
  jumpTo: '跳转到',
  start: '开头',
  end: '末尾',
  highWatermark: '高水位',
  divergence: '分叉点',
  playhead: '播放头',
  goToOffset: '转到偏移量',

  recordsTable: '按偏移量对齐的副本日志',
  offset: '偏移量',
  broker: (broker) => `Broker ${broker}`,
  leader: 'Leader',
  deposed: '已卸任',
  follower: 'follower',
  down: '已停机',
  leo: 'LEO',
  hw: 'HW',
  epoch: (epoch) => `epoch ${epoch}`,
  belowWatermark: '低于高水位',
  aboveWatermark: '不低于高水位',
  deleted: '已删除',
  recordsDiffer: '这些记录不一致。',
  surplus: (broker, count, offset) =>
    `broker ${broker} 从偏移量 ${offset} 起有 ${count} 条 leader 没有的记录。`,
  noDivergence: '日志没有分叉。',
  diverges: (broker, others, offset) => `broker ${broker} 在偏移量 ${offset} 与 ${others} 分叉。`,
  legend: '如何阅读这张表',
  recordsLegend:
    '低于所在副本高水位（HW）的记录是实心的，其余的带斜线。六边形里是 leader epoch。日志末端偏移量（LEO）是下一个空闲的偏移量。≠ 表示这个偏移量上的记录不一致。已停机的 broker 的记录是灰色的，低于日志起始偏移量的记录带删除线。',

  fetchesTable: '每次拉取之后的偏移量',
  frame: '帧',
  goToFrame: '转到帧',
  noFetches: '还没有 follower 拉取过。',
  restAfterQuestion: '回答或跳过课程的下一个问题之后，会显示更多的行。',
  request: '拉取到达',
  response: '拉取被响应',
  append: '追加记录',
  learn: '得知 HW',
  empty: '没有新记录',
  failure: '拉取失败',
  truncation: '截断日志',
  commit: '推进 HW',
  remote: (offset) => `远程 ${offset}`,
  fetchesLegend:
    '每一行是拉取、截断或高水位推进的某一帧之后，各副本的日志末端偏移量（LEO）和高水位（HW）。圆圈里是 follower，或者推进高水位的 leader。与上一行不同的偏移量带下划线。选择一行即可转到它的帧。',
  remoteLegend:
    '“远程”是 leader 所知的 follower 的 LEO，即它上一次拉取的偏移量；第一次拉取之前显示为 ?。没有改变任何东西的拉取，只在运行显示后台流量时才有一行。',
  noRemoteLegend:
    '这个模型的 leader 直接读取 follower 的 LEO，所以它所知的值不会过时。所有副本共用一个高水位。',

  storage: '保存在这个浏览器中',
  storedUpTo: (command, frame) =>
    `日志已保存到第 ${command} 条命令，这条命令在第 ${frame} 帧结束。`,
  storedEmpty: '已保存的是第一条命令之前的日志。',
  includesUndone: (count) => `其中包括 ${count} 条已撤销的命令。`,
  restNotStored: '此后发生的事没有保存。',
  storedByOtherTab: '这个运行由另一个标签页保存。',
  nothingStored: '这个运行的日志没有保存。',
  storageUnavailable: '浏览器的存储不可用，所以日志没有保存。',
  compare: '与 IndexedDB 比较',
  comparing: '正在比较…',
  equal: (command, logs, records) =>
    `IndexedDB 与第 ${command} 条命令之后的模拟一致。共比较了 ${logs} 份日志、${records} 条记录。`,
  nothingCompared: '这个运行的日志没有保存，所以没有进行比较。',
  otherCommands:
    '已保存的命令与这个标签页中的不同，所以没有进行比较。如果另一个标签页正在播放这个运行，请先暂停，然后重试。',
};
