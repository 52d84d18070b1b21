import { messages } from '#i18n/messages';

/** Texts that all configuration forms share. */
export const commonConfig = messages('common-config', {
  brokersLabel: 'brokers',
  brokersHint: 'Up to six broker ids. With one partition, the first is the initial leader.',
  minIsrHint: 'Minimum ISR size for acks=all, including the leader.',
  startLabel: 'internal start time (ms)',
});
