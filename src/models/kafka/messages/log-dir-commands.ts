import { messages, type Value } from '#i18n/messages';

/** The commands for log directories and fetchers, and their forms. */
export const logDirCommands = messages('log-dir-commands', {
  logDirOf: (broker: Value) => `the log directory of broker ${broker}`,
  numberedLogDirOf: (broker: Value, dir: Value) => `log directory ${dir} of broker ${broker}`,
  failLogDirName: 'Fail a log directory',
  failLogDir: (dir: Value) => `Make ${dir} fail.`,
  fillLogDirName: 'Fill up a log directory',
  fillLogDir: (dir: Value) => `Fill up ${dir}.`,
  slowLogDirName: 'Slow down a log directory',
  slowLogDir: (dir: Value, time: Value) => `Slow down ${dir} by ${time} for each replica fetch.`,
  repairLogDirName: 'Repair a log directory',
  repairLogDir: (dir: Value) => `Repair ${dir}.`,
  dirLabel: 'Directory',
  dirHint: '0 or 1. Empty: directory 0, which also holds the metadata log.',
  delayLabel: 'Delay (ms)',
  delayHint: 'How long a follower takes to append there, and a leader to read for a follower.',
  failFetcherPartitionName: 'Fail a partition in a fetcher',
  failFetcherPartition: (broker: Value) =>
    `Make the partition fail in the fetcher of broker ${broker}.`,
});
