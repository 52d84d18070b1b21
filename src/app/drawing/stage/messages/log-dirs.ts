import { messages } from '#i18n/messages';

/** What the stage says about disks and log directories. */
export const logDirs = messages('log-dirs', {
  halted: 'Halted',
  failed: 'Disk failed',
  full: 'Disk full',
  slow: 'Slow disk',
  repaired: 'Disk repaired',
  failedOne: (dir: number) => `Disk ${dir} failed`,
  fullOne: (dir: number) => `Disk ${dir} full`,
  slowOne: (dir: number) => `Disk ${dir} slow`,
  repairedOne: (dir: number) => `Disk ${dir} repaired`,
  notNoticed: 'the broker has not noticed yet',
  brokerHalted: 'so the broker halted',
  brokerRuns: 'the broker keeps running',
  needsRestart: 'the broker needs a restart',
  perFetch: (seconds: string) => `${seconds} s for each replica fetch`,
  append: 'Writing slowly',
  read: 'Reading slowly',
  takes: (seconds: string) => `this takes ${seconds} s`,
  inDirectory: (dir: number) => `On disk ${dir}`,
  disk: (dir: number) => `disk ${dir}`,
  waits: 'Waits for the slow disk',
  waitsShort: 'Waiting',
  needsRestartShort: 'Needs restart',
  notNoticedShort: 'Not noticed',
  fetcherFailed: 'Fetcher failed',
});
