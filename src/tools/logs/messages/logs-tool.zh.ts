import type { Translation } from '#i18n/messages';
import type { logsTool as english } from './logs-tool';

export const logsTool: Translation<typeof english> = {
  title: '解读日志',
  invitation: '从 broker 日志看看发生了什么',
  summary: '从 broker 日志看看故障中发生了什么。',
  action: '打开你的日志',
  messagesAction: '查询错误',
  messagesTitle: '错误、日志消息和告警',
  messagesSummary: '查询某个错误或某行日志的含义，以及该怎么处理。',
};
