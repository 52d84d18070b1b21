import { messages, type Value } from '#i18n/messages';

/** The cards of a run’s producers and consumers. */
export const applications = messages('applications', {
  rate: (seconds: string) => `1 record every ${seconds} s`,
  onCommand: 'sends on command',
  blocked: 'send() blocks',
  queued: 'queued',
  sending: 'sending',
  retrying: 'retrying',
  sent: 'sent, acks=0',
  afterRetries: (count: number) => `✓ after ${count} ${count === 1 ? 'retry' : 'retries'}`,
  failed: '✗ failed',
  lastError: 'Last error:',
  nextOffset: 'Next offset',
  unknown: 'unknown',
  record: (value: string, state: string) => `Record ${value}: ${state}.`,
  gets: (exception: string) => `The application gets ${exception}.`,
  hides: (error: string) => `The application does not see the last attempt’s error, ${error}.`,
  producerSummary: (name: string, rate: string, pending: number) =>
    `Producer ${name}: ${rate}. Records without an outcome: ${pending}.`,
  consumerSummary: (name: string, values: string, offset: Value) =>
    `Consumer ${name}. Last read: ${values}. Next offset: ${offset}.`,
  idempotent: 'idempotent',
  notIdempotent: 'not idempotent',
  readsFrom: 'Reads from',
  theLeader: 'the leader',
  noReplica: 'no replica',
  cannotUse: (broker: number) => `cannot use broker ${broker}`,
  behindLeader: (count: number) => `high watermark ${count} behind`,
  behindLeaderShort: 'HW lags',
  upToDate: 'up to date',
  readsHere: 'The consumer reads here',
  readHere: 'Read here',
  namedReadsHere: (names: string) => `Read by ${names}`,
  noResponse: 'no response',
});
