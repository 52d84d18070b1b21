import type { Translation } from '#i18n/messages';
import type { debriefOutcomes as english } from './debrief-outcomes';

function withOthers(record: string | number, others: number): string {
  return others === 0 ? `${record} ` : `${record} 和另外 ${others} 条记录`;
}

export const debriefOutcomes: Translation<typeof english> = {
  lost: (record, others) => `${withOthers(record, others)}已被确认，随后却丢失了。`,
  sentAndLost: (record, others) => `${withOthers(record, others)}被算作已写入，随后却丢失了。`,
  duplicated: (record, others) => `${withOthers(record, others)}被写入了不止一次。`,
  reordered: (record, others) => `${withOthers(record, others)}的写入顺序错了。`,
  failed: (record, others) =>
    others === 0 ? `${record} 写入失败。` : `从 ${record} 起，共有 ${others + 1} 次写入失败。`,
  unknown: (record) => `${record} 的写入结果未知。`,
  unacknowledged: (record, count) => `从 ${record} 起，共有 ${count} 次写入未获确认。`,
  unacknowledgedMeanwhile: (count) => `其间有 ${count} 次写入最终未获确认。`,
  paused: (time) => `写入暂停了 ${time}。`,
  stillPaused: (time) => `已有 ${time} 没有写入成功。`,
  stillWaiting: (time) => `有些写入成功了，但另一些已经等待了 ${time}。`,
  slowed: (time, longest) => `写入变慢，共等待 ${time}。两次确认之间最长相隔 ${longest}。`,
  failedMeanwhile: (count) => `其间有 ${count} 次写入失败。`,
  nothingLost: '这段时间内没有记录丢失。',
  stuck: (time) => `一个消费者卡住了 ${time}。`,
  stillStuck: (time) => `一个消费者已经卡住了 ${time}。`,
  harmless: '这次实验没有丢失记录，也没有写入等待超过 1 秒。',
  forExample: (partition) => `以 ${partition} 为例：`,
  alsoIn: (partitions) => `除此之外，${partitions} 也发生了同样的情况。`,
  noFault: '在此之前没有故障，也没有运维命令。',
  noneOfTheFaults: '即使去掉这次运行的所有故障，它也会发生。',
  noneOfThose: '即使去掉试过的那些故障，它也会发生。',
  triedOnly: (tried, all) => `${all} 个故障中，只有最可能的 ${tried} 个试遍了所有组合。`,
  cannotVary: (time) =>
    `包含针对单条消息的命令的运行无法改动，所以 ${time} 及之前的操作都没有作为原因试过。`,
};
