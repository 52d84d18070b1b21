import type { clusterProduce as english } from './cluster-produce';
import type { Translation } from '#i18n/messages';

/** Chinese of cluster-produce.ts. */
export const clusterProduce: Translation<typeof english> = {
  waitsForHighWatermark: (values, target) => `${values} 的生产者等待高水位到达 ${target}。`,
  acknowledged: (broker, values, place, end) =>
    `broker ${broker} 确认${place} 的 ${values}：高水位已到达 ${end}。`,
  notLeader: (broker, values) => `broker ${broker} 拒绝 ${values}：它不是这个分区的 leader。`,
  notLeaderYet: (broker, values) =>
    `broker ${broker} 拒绝 ${values}：它已当选，但请求到达时并未担任 leader。`,
  unknownPartition: (broker, values) => `broker ${broker} 拒绝 ${values}：它还不知道这个分区。`,
  timedOut: (broker, request, highWatermark, target) =>
    `broker ${broker} 让${request}超时：它的高水位 ${highWatermark} 没有到达 ${target}。`,
  mayStillCommit: '记录已经追加，仍可能被提交。',
  leadershipLost: (broker, request) => `broker ${broker} 结束${request}，因为它不再是 leader。`,
  mayBeLost: '记录已经追加，但下一任 leader 不一定有它。',
  storageError: (broker, values) =>
    `broker ${broker} 以 KAFKA_STORAGE_ERROR 拒绝 ${values}，因为它无法写入日志目录。`,
  wentOffline: (broker, request) => `broker ${broker} 的日志目录已离线，因此无法确认${request}。`,
};
