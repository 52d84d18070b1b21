import type { Translation } from '#i18n/messages';
import type { messageSearch as english } from './message-search';

export const messageSearch: Translation<typeof english> = {
  messageLabel: 'Kafka 消息',
};
