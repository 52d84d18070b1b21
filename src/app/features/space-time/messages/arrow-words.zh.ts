import type { arrowWords as english } from './arrow-words';
import type { Translation } from '#i18n/messages';

/** Chinese of arrow-words.ts. */
export const arrowWords: Translation<typeof english> = {
  produce: '发送',
  ack: '确认',
  fetch: '拉取',
  fetchResponse: '响应',
  alter: '改 ISR',
  altered: '已改',
  heartbeat: '心跳',
  register: '注册',
  registered: '已注册',
  records: '记录',
  read: '读取',
  clientResponse: '响应',
  config: '配置',
  elect: '选举',
  elected: '已选',
  unregister: '注销',
  rejected: '✗ 被拒绝',
  produceRecords: (short) => `发送 ${short}`,
  write: '写',
  offset: (offset) => `✓ 偏移量 ${offset}`,
};
