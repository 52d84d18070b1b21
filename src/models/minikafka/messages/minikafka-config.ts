import { messages } from '#i18n/messages';

/** Texts of MiniKafka's configuration form. */
export const miniKafkaConfig = messages('minikafka-config', {
  lagOffsetsLabel: 'maximum offset lag',
  lagOffsetsHint: 'How many offsets an in-sync follower can be behind.',
  lagTimeHint: 'Maximum time since an in-sync follower’s last fetch.',
  fetchBytesHint: 'Maximum size of one fetch. A one-letter record takes 75 bytes.',
});
