import { produceSentence } from '../../minikafka/messages/produce-sentence';
import { sentence as t } from '../../minikafka/messages/sentence';
import type { CommandRejected } from '../../../core/event';

/** Why Kafka's model refused a command for its arguments: an unknown broker, an empty batch or a time that is over. */
export function rejectedCommandSentence({ broker, error }: CommandRejected): string {
  if (error === 'KEY_ERROR') return t().notInCluster(broker ?? '?');
  return error === 'INVALID_RECORD' ? produceSentence().emptyBatch : t().clockNotBack;
}
