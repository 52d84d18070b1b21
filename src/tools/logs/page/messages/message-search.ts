import { messages } from '#i18n/messages';

/** The known messages in Learn's search. */
export const messageSearch = messages('message-search', {
  messageLabel: 'Kafka message',
});
