import type { Translation } from '../../../i18n/messages';
import type { logsTool as english } from './logs-tool';

export const logsTool: Translation<typeof english> = {
  title: '解读日志',
  question: '遇到了故障？',
  invitation: '从 broker 日志看看发生了什么',
  summary: '从 broker 日志看看故障中发生了什么。',
};
