import type { Translation } from '#i18n/messages';
import type { commonCommands as english } from './common-commands';

export const commonCommands: Translation<typeof english> = {
  produceName: '写入',
  emptyBatch: '一个空批次',
  withLeaderEpoch: (epoch) => `，leader epoch ${epoch}`,
  withProducer: (producer, epoch, sequence) =>
    `，生产者 ${producer}，producer epoch ${epoch}，序列号 ${sequence}`,
  withTimeout: (time) => `，超时 ${time}`,
  produce: (records, fields, broker) =>
    `${broker === null ? '' : `向 broker ${broker} `}写入${records}，${fields}。`,
  recordsLabel: '记录',
  recordsHint: '同一批的记录用逗号分开。',
  acksOne: '1：只要 leader',
  acksZero: '0：不要响应',
  producerIncomplete: '幂等生产者需要 id、epoch 和第一个序列号',
  producerIdLabel: 'Producer id',
  producerHint: '要用幂等生产者，请把三项都填上。',
  producerEpochLabel: 'Producer epoch',
  sequenceLabel: '第一个序列号',
  readName: '读取',
  inLeaderEpoch: (epoch) => `，带 leader epoch ${epoch}`,
  afterEpoch: (epoch) => `，上一条记录属于 epoch ${epoch}`,
  read: (offset, fields, most, broker) =>
    `从${broker === null ? '' : ` broker ${broker} 的`}偏移量 ${offset} 开始读取${most === null ? '' : `最多 ${most} 条记录`}${fields}。`,
  offsetLabel: '起始偏移量',
  maxRecordsLabel: '最多（0：不限）',
  advanceClockName: '拨动时钟',
  advanceClock: (time) => `把时钟拨快 ${time}。`,
  millisecondsLabel: '毫秒',
  brokerLabel: 'Broker',
};
