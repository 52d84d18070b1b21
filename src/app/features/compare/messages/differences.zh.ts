import type { Translation } from '#i18n/messages';
import type { differences as english } from './differences';

export const differences: Translation<typeof english> = {
  run: (letter) => `运行 ${letter}`,
  leader: (inA, a, inB, b) => `${a} 中的 leader 是 broker ${inA}，而 ${b} 中是 broker ${inB}。`,
  noLeader: (a, inB, b) => `${a} 中分区没有 leader，而 ${b} 中的 leader 是 broker ${inB}。`,
  leaderEpoch: (inA, a, inB, b) => `${a} 中的 leader epoch 是 ${inA}，而 ${b} 中是 ${inB}。`,
  highWatermark: (inA, a, inB, b) => `${a} 中的高水位是 ${inA}，而 ${b} 中是 ${inB}。`,
  isr: (inA, a, inB, b) => `${a} 中的 ISR 是 ${inA}，而 ${b} 中是 ${inB}。`,
  records: (broker, offset, inA, inB) =>
    `broker ${broker} 的偏移量 ${offset} 处，${inA}，而${inB}。`,
  recordIn: (record, run) => `在 ${run} 中是 ${record}`,
  truncated: (broker, offset, a, inB) =>
    `在 ${a} 中 broker ${broker} 把日志截断到偏移量 ${offset}，而该位置${inB}。`,
  missing: (broker, offset, inA, b) =>
    `broker ${broker} 的偏移量 ${offset} 处，${inA}，而在 ${b} 中没有记录。`,

  produce: (records, inA, inB) => `${records}的写入${inA}，而${inB}。`,
  notSent: (run) => `在 ${run} 中尚未发送`,
  pending: (run) => `在 ${run} 中仍在等待`,
  acknowledged: (run) => `在 ${run} 中得到确认`,
  lost: (run) => `在 ${run} 中得到确认后丢失`,
  unanswered: (run) => `在 ${run} 中没有得到响应`,
  failed: (error, run) => `在 ${run} 中以 ${error} 失败`,

  response: (inA, inB) => `客户端收到的响应${inA}，而${inB}。`,
  noResponse: (run) => `在 ${run} 中尚未到达`,
  noRecords: (run) => `在 ${run} 中没有记录`,
  offsetIn: (offset, run) => `在 ${run} 中是偏移量 ${offset}`,

  offlineCount: (inA, a, inB, b) => `${a} 中有 ${inA} 个分区离线，而 ${b} 中有 ${inB} 个。`,
  belowMinIsrCount: (inA, a, inB, b) =>
    `${a} 中有 ${inA} 个分区低于 min.insync.replicas，而 ${b} 中有 ${inB} 个。`,
  underReplicatedCount: (inA, a, inB, b) =>
    `${a} 中有 ${inA} 个分区副本不足，而 ${b} 中有 ${inB} 个。`,
  acknowledgedCount: (inA, a, inB, b) =>
    `${a} 中有 ${inA} 条记录写入成功，而 ${b} 中有 ${inB} 条。`,
  failedCount: (inA, a, inB, b) => `${a} 中有 ${inA} 条记录失败，而 ${b} 中有 ${inB} 条。`,
  lostCount: (inA, a, inB, b) => `${a} 中有 ${inA} 条记录丢失，而 ${b} 中有 ${inB} 条。`,
  duplicatedCount: (inA, a, inB, b) => `${a} 中有 ${inA} 条记录重复，而 ${b} 中有 ${inB} 条。`,
  reorderedCount: (inA, a, inB, b) => `${a} 中有 ${inA} 条记录乱序，而 ${b} 中有 ${inB} 条。`,
};
