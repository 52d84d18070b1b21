import { joined } from '#i18n/characters';
import type { Translation } from '#i18n/messages';
import type { readReplicaWhy as english } from './read-replica-why';

/** Chinese of read-replica-why.ts. */
export const readReplicaWhy: Translation<typeof english> = {
  fetches: (broker, offset) =>
    `消费者正从同一可用区的 follower broker ${broker} 拉取，起点是偏移量 ${offset}。`,
  awaitsRecords: (broker, offset) =>
    `消费者在等待同一可用区的 follower broker ${broker} 的高水位越过偏移量 ${offset}。`,
  noResponse: (broker) => `消费者读不到记录，因为它的读取副本 broker ${broker} 没有响应。`,
  redirectedInVain: (broker) =>
    `消费者读不到记录，因为 leader 一再让它去无法使用的 broker ${broker}。`,
  leaderIsAhead: (highWatermark, own) =>
    `leader 的高水位是 ${highWatermark}，但 follower 只提供低于自己高水位（${own}）的记录。`,
  outsideIsr: (broker) => `broker ${broker} 已离开 ISR，但它和消费者都不检查这一点。`,
  timesOut: (until) => `请求超时（${until}）或者元数据显示该副本离线之后，消费者才会回到 leader。`,
  expires: (until) => `超过 metadata.max.age.ms 之后（${until}），消费者会再次询问 leader。`,
  noSelector: 'broker 没有设置 replica.selector.class，所以 client.rack 不起作用。',
  leaderInZone: 'leader 就在消费者的可用区中，所以由它自己提供读取。',
  noCandidate: (zone) =>
    `只要 broker.rack=${zone} 的副本中没有已到达消费者位置的同步 follower，就由 leader 自己提供读取。`,
  unreachable: (broker) => `消费者无法连接 broker ${broker}`,
  behind: (broker) => `broker ${broker} 还不知道 leader 的高水位`,
  readsFrom: (broker, obstacle) => joined(`它从 follower（broker ${broker}）读取，而`, obstacle),
  readsCommitted: (obstacle) => joined('消费者只能读到高水位，而高水位还没有前进：', obstacle),
  hasStopped: (exception) => `poll() 抛出了 ${exception}`,
  missesLeader: (broker) => `消费者仍把 broker ${broker} 当作 leader`,
  seekAndPoll: '定位到有效的偏移量，再重新 poll',
  getsNothing: '消费者读不到记录',
};
