import { messages } from '../../../i18n/messages';

/** Texts that all configuration forms share. */
export const commonConfig = messages('common-config', {
  brokersLabel: 'brokers',
  brokersHint: 'Ids, at most five; the first one listed leads at the start.',
  minIsrHint: 'Smallest ISR for acks=all, the leader included.',
  startLabel: 'clock at the start (ms)',
});
