import { messages, type Value } from '#i18n/messages';

/** MiniKafka's three conditions for the ISR, and the replicas that a write has captured. */
export const conditions = messages('conditions', {
  close: 'Close enough',
  recent: 'Recent enough',
  committed: 'Has committed records',
  closeShort: 'Near',
  recentShort: 'Recent',
  committedShort: 'Committed',
  lag: (records: Value) => `lag ${records}`,
  described: (broker: Value, name: Value, numbers: Value) =>
    `Broker ${broker}. ${name}: ${numbers}`,
  met: 'yes',
  unmet: 'no',
  open: 'not evaluated yet',
  captured: (record: Value, brokers: Value) => `Captured for ${record}: {${brokers}}`,
  waitsFor: (brokers: Value) => `waiting for ${brokers}`,
  awaitsRefresh: 'Waiting for a refresh',
  closeFailed: 'Removed: too far behind',
  recentFailed: 'Removed: no recent fetch',
  committedFailed: 'Removed: LEO below HW',
  promoted: 'Removed by the promotion',
});
