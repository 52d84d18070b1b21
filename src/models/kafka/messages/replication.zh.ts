import type { replication as english } from './replication';
import type { Translation } from '#i18n/messages';

/** Chinese of replication.ts. */
export const replication: Translation<typeof english> = {
  fetchRejected: (leader, follower, error) =>
    `broker ${leader} 以 ${error} 拒绝 broker ${follower} 的拉取。`,
  divergedAtLastEpoch: (leader, follower, offset, end) =>
    `leader ${leader} 告诉从偏移量 ${offset} 拉取的 broker ${follower}，双方的日志已经分叉：它的最后一个 epoch 在这里止于偏移量 ${end}。`,
  diverged: (leader, follower, offset, epoch, end) =>
    `leader ${leader} 告诉从偏移量 ${offset} 拉取的 broker ${follower}，双方的日志已经分叉：epoch ${epoch} 在这里止于偏移量 ${end}。`,
  noRecords: '不带记录',
  oneRecord: '带 1 条记录',
  records: (count) => `带 ${count} 条记录`,
  fetchResponse: (leader, follower, offset, records) =>
    `leader ${leader} 响应 broker ${follower} 从偏移量 ${offset} 的拉取，${records}。`,
  fetchResponseWithHighWatermark: (leader, follower, offset, records, highWatermark) =>
    `leader ${leader} 响应 broker ${follower} 从偏移量 ${offset} 的拉取，${records}，附高水位 ${highWatermark}。`,
  olderEpoch: '拉取请求中的 leader epoch 已过时。',
  newerEpoch: (leader) => `拉取请求中的 leader epoch 比 broker ${leader} 所知的新。`,
  notLeader: (leader, follower) =>
    `broker ${leader} 不是 leader，或 broker ${follower} 已有新的 broker epoch。`,
  outsideLog: (leader) => `拉取偏移量不在 broker ${leader} 的日志内。`,
  fetchOffsetDecreased: (leader, follower, to, from) =>
    `leader ${leader} 看到 broker ${follower} 从偏移量 ${to} 拉取，比 ${from} 后退了：它的日志被截断过。`,
  fetchReceived: (leader, follower, offset) =>
    `broker ${leader} 收到 broker ${follower} 从偏移量 ${offset} 的拉取。`,
  firstFetchReceived: (leader, follower, offset) =>
    `broker ${leader} 收到 broker ${follower} 在本 leader epoch 的第一次拉取，偏移量为 ${offset}。`,
  caughtUp: '该 follower 已追上。',
  nothingNew: (broker, leader) => `broker ${broker} 从 leader ${leader} 得知没有新记录。`,
  appends: (broker, values, leader, place) =>
    `broker ${broker} 把来自 ${leader} 的 ${values} 追加到${place}。`,
  highWatermarkLowered: (broker, from, to, leader) =>
    `broker ${broker} 按 ${leader} 的响应把高水位从 ${from} 降到 ${to}。`,
  highWatermarkRaised: (broker, from, to, leader) =>
    `broker ${broker} 按 ${leader} 的响应把高水位从 ${from} 升到 ${to}。`,
  noResponse: (broker, leader) => `broker ${broker} 向 broker ${leader} 的拉取没有得到响应。`,
  fetchFailed: (broker, leader, error) =>
    `broker ${broker} 向 broker ${leader} 的拉取以 ${error} 失败。`,
  fetchingStops: '该 follower 停止拉取，直到得知更新的 leader epoch。',
  retry: (delay) => `该 follower 将在 ${delay} 后重试。`,
  theLeader: 'leader',
  leader: (leader) => `broker ${leader}`,
  formerLeader: (leader) => `leader ${leader}（已卸任）`,
  truncatedAtDivergence: (broker, from, to, leader, removed) =>
    `broker ${broker} 把日志从 ${from} 截断到 ${to}，即与 ${leader} 的日志分叉之处：${removed}。`,
  truncatedToHighWatermark: (broker, from, to, removed) =>
    `broker ${broker} 把日志从 ${from} 截断到 ${to}，即自己的高水位：${removed}。`,
  withHighWatermarkWarning: (truncation, highWatermark) =>
    `${truncation}该 broker 记录一条警告：截断位置低于其高水位 ${highWatermark}。`,
  truncatedToLeaderEnd: (broker, from, to, leader, removed) =>
    `broker ${broker} 把日志从 ${from} 截断到 ${to}，即 ${leader} 的日志末端：${removed}。`,
  losesLog: (broker, from, removed) =>
    `broker ${broker} 丢失了止于 ${from} 的整个日志：${removed}。`,
  losesTail: (broker, to, removed) =>
    `broker ${broker} 丢失了从偏移量 ${to} 起尚未落盘的部分：${removed}。`,
  truncated: (broker, from, to, removed) =>
    `broker ${broker} 把日志从 ${from} 截断到 ${to}：${removed}。`,
  neverCaughtUp: '该 follower 还没有追上。',
  behind: (ago) => `该 follower 落后，上次追上是在 ${ago} 之前。`,
  replicaOffline: (leader) => `broker ${leader} 的副本已离线。`,
};
