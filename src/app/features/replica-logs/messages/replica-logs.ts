import { counted } from '#i18n/counted';
import { messages, type Value } from '#i18n/messages';

/** The Logs tab of the inspector. */
export const replicaLogs = messages('replica-logs', {
  tab: 'Logs',
  tables: 'Table',
  records: 'Records',
  fetches: 'Fetches',
  loading: 'Loading the logs…',
  jumpTo: 'Jump to',
  start: 'Start',
  end: 'End',
  highWatermark: 'High watermark',
  divergence: 'Divergence',
  playhead: 'Playhead',
  goToOffset: 'Go to offset',

  recordsTable: 'Replica logs by offset',
  offset: 'Offset',
  broker: (broker: Value) => `Broker ${broker}`,
  leader: 'Leader',
  deposed: 'Deposed',
  follower: 'Follower',
  down: 'Down',
  leo: 'LEO',
  hw: 'HW',
  epoch: (epoch: Value) => `epoch ${epoch}`,
  belowWatermark: 'below the high watermark',
  aboveWatermark: 'not below the high watermark',
  deleted: 'deleted',
  recordsDiffer: 'The records differ.',
  surplus: (broker: Value, count: number, offset: Value) =>
    `Broker ${broker} has ${counted(count, 'record')} that the leader lacks, from offset ${offset} on.`,
  noDivergence: 'No logs diverge.',
  diverges: (broker: Value, others: Value, offset: Value) =>
    `Broker ${broker} diverges from ${others} at offset ${offset}.`,
  legend: 'How to read this table',
  recordsLegend:
    'A record is solid below its replica’s high watermark (HW), and hatched from there on. Its hexagon holds the leader epoch. The log end offset (LEO) is the next free offset. A ≠ marks an offset whose records differ. The records of a broker that is down are grey, and those below the log start offset are struck through.',

  fetchesTable: 'Offsets after each fetch',
  frame: 'Frame',
  goToFrame: 'Go to frame',
  noFetches: 'No follower has fetched yet.',
  restAfterQuestion:
    'More rows appear when you have answered or passed the lesson’s next question.',
  // Each follows a broker's number.
  request: 'fetch arrives',
  response: 'fetch served',
  append: 'appends',
  learn: 'learns HW',
  empty: 'gets nothing',
  failure: 'fetch fails',
  truncation: 'truncates',
  commit: 'raises HW',
  remote: (offset: Value) => `remote ${offset}`,
  fetchesLegend:
    'A row shows each replica’s log end offset (LEO) and high watermark (HW) after one frame of a fetch, a truncation or a rise of the high watermark. The circle names the follower, or the leader that raises its high watermark. Offsets that differ from the row above are underlined. Choose a row to go to its frame.',
  remoteLegend:
    '“Remote” is the leader’s view of a follower’s LEO: the offset of its last fetch, or ? before the first one. A fetch that changes nothing has a row only if the run shows background traffic.',
  noRemoteLegend:
    'This model’s leader reads the followers’ LEOs directly, so its view of them is never out of date. All replicas share one high watermark.',

  storage: 'Stored in this browser',
  storedUpTo: (command: Value, frame: Value) =>
    `The logs are stored up to command ${command}, which ends at frame ${frame}.`,
  storedEmpty: 'The logs are stored as they are before the first command.',
  includesUndone: (count: number) => `That includes ${counted(count, 'undone command')}.`,
  restNotStored: 'What happened after that is not stored.',
  storedByOtherTab: 'Another tab stores this run.',
  nothingStored: 'The logs of this run are not stored.',
  storageUnavailable: 'The logs are not stored, because the browser’s storage is unavailable.',
  compare: 'Compare with IndexedDB',
  comparing: 'Comparing…',
  equal: (command: Value, logs: number, records: number) =>
    `IndexedDB matched the simulation after command ${command}. The comparison covered ${counted(logs, 'log')} with ${counted(records, 'record')} in all.`,
  nothingCompared: 'Nothing was compared, because the logs of this run are not stored.',
  otherCommands:
    'Nothing was compared, because the stored commands differ from those in this tab. If another tab is playing this run, pause it and try again.',
});
