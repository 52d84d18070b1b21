import { messages } from '#i18n/messages';

/** The short names of messages beside their arrows. */
export const arrowWords = messages('arrow-words', {
  produce: 'produce',
  ack: 'ack',
  fetch: 'fetch',
  fetchResponse: 'response',
  alter: 'alter',
  altered: 'altered',
  heartbeat: 'heartbeat',
  register: 'register',
  registered: 'registered',
  records: 'records',
  read: 'read',
  clientResponse: 'response',
  config: 'config',
  elect: 'elect',
  elected: 'elected',
  unregister: 'unregister',
  rejected: '✗ rejected',
  produceRecords: (short: string) => `produce ${short}`,
  write: 'write',
  offset: (offset: string) => `✓ offset ${offset}`,
});
