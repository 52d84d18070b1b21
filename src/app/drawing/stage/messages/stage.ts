import { messages } from '#i18n/messages';
import { zoneName } from '#i18n/zone-name';

/** The words in a broker’s lane. */
export const stage = messages('stage', {
  broker: (id: number) => `Broker ${id}`,
  leader: 'Leader',
  elected: 'Elected leader',
  deposed: 'Thinks it leads',
  follower: 'Follower',
  starting: 'Starting',
  noReplica: 'No replica',
  crashed: 'Crashed',
  stopped: 'Stopped',
  paused: 'Paused',
  pausedFor: (seconds: string) => `Paused ${seconds} s`,
  shuttingDown: 'Shutting down',
  fenced: 'Fenced',
  epoch: (epoch: number) => `epoch ${epoch}`,
  offset: 'offset',
  highWatermark: (offset: number) => `High watermark ${offset}`,
  logEndsEarlier: (offset: number) => `← log ends at ${offset}`,
  none: 'none',
  off: 'off',
  zone: (name: string) => `Zone ${zoneName(name)}`,
  sequence: (sequence: number) => `seq ${sequence}`,
  offline: 'Replica offline',
  brokerWord: 'broker',
  epochWord: 'epoch',
  highWatermarkHeld: (offset: number, size: number, minimum: number) =>
    `High watermark ${offset}: ${size} in ISR, min ${minimum}`,
});
