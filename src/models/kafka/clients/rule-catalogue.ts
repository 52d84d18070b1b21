import type { KafkaRuleId } from '../rule-catalogue';

/** The rules that the clients' events cite. */
export const CLIENT_RULES = {
  settings: 'PC-1',
  timeouts: 'PC-2',
  send: 'PC-3',
  metadata: 'PC-4',
  metadataSource: 'PC-5',
  waiting: 'PC-6',
  inFlight: 'PC-7',
  noResponse: 'PC-8',
  success: 'PC-9',
  retry: 'PC-10',
  backoff: 'PC-11',
  deliveryTimeout: 'PC-12',
  withoutIdempotence: 'PC-13',
  withIdempotence: 'PC-14',
  afterExpiry: 'PC-15',
  sequenceGap: 'PC-16',
  position: 'CC-1',
  reset: 'CC-2',
  read: 'CC-3',
  fetchError: 'CC-4',
  validation: 'CC-5',
  truncation: 'CC-6',
  seek: 'CC-7',
  outOfRange: 'CC-8',
} as const satisfies Record<string, KafkaRuleId>;
