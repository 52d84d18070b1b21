import { messages } from '../../../i18n/messages';

/** Texts of MiniKafka's configuration form. */
export const miniKafkaConfig = messages('minikafka-config', {
  lagOffsetsLabel: 'offset cap',
  lagOffsetsHint: 'How many offsets a follower may be behind, inclusive.',
  lagTimeHint: 'How old a follower’s last fetch may be, inclusive.',
  fetchBytesHint: 'Budget of one fetch; a one-letter record takes 75 bytes.',
});
