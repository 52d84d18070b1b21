import type { Translation } from '#i18n/messages';
import type { replicaCommands as english } from './replica-commands';

/** Chinese of replica-commands.ts. */
export const replicaCommands: Translation<typeof english> = {
  reassignName: '重新分配副本',
  reassign: (replicas) => `把分区重新分配到副本 ${replicas}。`,
  replicasLabel: '副本',
  replicasHint: 'broker id 列表，首选 leader 排在最前。',
  assignmentHint: 'broker id 列表，首选 leader 排在最前。留空则使用全部 broker。',
  tooManyReplicas: (most) => `最多指定 ${most} 个 broker。`,
  cancelName: '取消重新分配',
  cancel: '取消正在进行的重新分配。',
  deleteRecordsName: '删除记录',
  deleteRecords: (offset) => `删除偏移量 ${offset} 之前的记录。`,
  deleteCommitted: '删除高水位以下的所有记录。',
  beforeLabel: '此偏移量之前',
  beforeHint: '填 -1 表示高水位。',
  reassignThrottled: (replicas, rate) => `把分区重新分配到副本 ${replicas}，限流 ${rate}。`,
  throttleLabel: '限流 MB/s',
  throttleHint: '每条记录按 1 MB 计，ISR 中的 follower 也占用这个速率。留空表示不设置新的限流。',
  verifyName: '验证重新分配',
  verify: '验证重新分配已经完成，并解除限流。',
  throttleNotANumber: (text) => `“${text}”不是数字。请输入 2 或 0.5 这样的速率。`,
  throttleTooLow: '速率必须大于零，否则新副本永远复制不了任何数据。',
  throttleTooHigh: (most) => `速率最高为 ${most} MB/s。`,
  throttleTooFine: (least) =>
    `速率至少为 ${least} MB/s。Kafka 按 11 秒计量速率，每条记录 1 MB 时无法做到更低的速率。`,
};
