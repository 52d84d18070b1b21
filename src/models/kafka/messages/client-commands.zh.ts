import type { Translation } from '../../../i18n/messages';
import type { clientCommands as english } from './client-commands';

const details = (parts: readonly string[]): string =>
  parts.length === 0 ? '' : `：${parts.join('，')}`;

/** Chinese of client-commands.ts. */
export const clientCommands: Translation<typeof english> = {
  group: '生产者与消费者',
  configureProducerName: '配置生产者',
  configureProducer: (client, parts) => `配置生产者“${client}”${details(parts)}。`,
  configureConsumerName: '配置消费者',
  configureConsumer: (client, parts) => `配置消费者“${client}”${details(parts)}。`,
  sendName: '发送一条记录',
  send: (client, value) => `用生产者“${client}”发送 ${value}。`,
  sendNext: (client) => `用生产者“${client}”发送下一条记录。`,
  pollName: '轮询',
  poll: (client, time) => `轮询消费者“${client}”，直到 ${time} 内没有新记录。`,
  seekName: '定位',
  seek: (client, offset) => `把消费者“${client}”定位到偏移量 ${offset}。`,
  sendsEvery: (time) => `每 ${time} 发送一条记录`,
  sendsOnCommand: '不自动发送',
  pollsContinuously: '持续轮询',
  pollsOnCommand: '按命令轮询',
  producerLabel: '生产者名称',
  consumerLabel: '消费者名称',
  settingsLabel: '配置',
  producerSettingsHint: '例如：acks=1, retries=0',
  consumerSettingsHint: '例如：auto.offset.reset=earliest',
  settingsMalformed: '请把每个配置项写成“名称=值”，并用英文逗号分隔。',
  intervalLabel: '发送间隔（毫秒）',
  intervalHint: '填 0 则关闭自动发送。',
  valueLabel: '值',
  pollingLabel: '轮询方式',
  quietLabel: '多久没有记录后停止（毫秒）',
  offsetLabel: '偏移量',
  noProducer: (client) => `没有生产者“${client}”，请先配置它`,
  noConsumer: (client) => `没有消费者“${client}”，请先配置它`,
  nameTaken: (client) => `已有客户端名为“${client}”，请换一个名称`,
  tooManyClients: (most) => `一次运行最多有 ${most} 个客户端`,
};
