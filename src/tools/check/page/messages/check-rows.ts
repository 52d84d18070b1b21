import { messages, type Value } from '#i18n/messages';

/** The table of the configuration check. */
export const checkRows = messages('check-rows', {
  failureColumn: 'If this happens',
  recordsColumn: 'Acknowledged records',
  writesColumn: 'Writes, if retried',
  writesLabel: 'Writes, if retried:',
  runColumn: 'Run',
  rollingRestart: 'Rolling restart',
  rollingRestartDescription:
    'Each broker shuts down cleanly, and returns to the ISR before the next one does.',
  oneCrash: 'One broker crashes',
  oneCrashDescription: 'The process dies, and its disk survives.',
  twoCrashes: 'Two brokers crash',
  twoCrashesDescription:
    'Two processes die, together or one after the other, and their disks survive.',
  leaderIsolated: 'The leader is isolated',
  leaderIsolatedDescription:
    'The leader loses the other brokers and the controller, but not its clients.',
  oneZone: 'One zone goes down',
  oneZoneDescription: 'Every broker and controller in the zone stops, and their disks survive.',
  oneDisk: 'One broker loses its disk',
  oneDiskDescription: 'The broker crashes and returns with an empty log.',
  aloneThenDisk: 'All followers lag, then the leader loses its disk',
  aloneThenDiskDescription:
    'No follower can fetch any more, and the leader then crashes and returns with an empty log.',
  lagThenCrashes: 'One follower lags, then the others crash',
  lagThenCrashesDescription:
    'One follower cannot fetch any more, and all other brokers then crash. Their disks survive.',
  lagThenDisks: 'One follower lags, then the others lose their disks',
  lagThenDisksDescription:
    'One follower cannot fetch any more, and all other brokers then crash and return with empty logs.',
  powerLoss: 'All brokers lose power',
  powerLossDescription: 'Every broker dies before it has flushed the new records to disk.',
  rowWaiting: 'Waiting',
  rowSearching: (runs: Value) => `Searching: ${runs} runs tried`,
  rowCancelled: 'Not known: the search was cancelled',
  rowFailed: 'Not known: the search failed',
  notApplicable: (replicas: Value) => `Does not apply with fewer than ${replicas} replicas`,
  noLoss: 'No loss was found',
  boundsInShort: (runs: Value, records: Value, faults: Value) =>
    `${runs} runs · ${records} ${records === 1 ? 'record' : 'records'} · ${faults} ${faults === 1 ? 'fault' : 'faults'}`,
  fewerTimings: 'fewer timings',
  loss: 'Can be lost',
  unfinished: 'Not known',
  limitReached: (states: Value) =>
    `The search reached its limit after ${states} states. A loss is still possible.`,
  rowTryingUncertain: 'Trying the uncertain settings…',
  depends: 'Depends',
  lostOnlyWith: (safe: string, losing: Value) =>
    `No loss was found ${safe.includes(' ') ? 'with' : 'if'} ${safe}; can be lost with ${losing}.`,
  appliesOnlyWith: (assumed: Value, losing: Value) =>
    `Does not apply with ${assumed}; can be lost with ${losing}.`,
  tooUncertain: 'Too much is uncertain to search it all. Answer the questions above.',
  fixNeedsDisks: 'That also requires persistent storage.',
  needsDisks: 'The search assumes that disks survive, but your storage is not persistent.',
  noWrites: 'No write succeeds',
  writesRejected: 'Always rejected',
  writesContinue: 'Continue',
  writesPause: (duration: Value) => `Pause for up to ${duration}`,
  writesBlocked: 'Blocked until repaired',
  writesUnknown: 'Not known',
  watch: 'Watch it',
  watchLoss: 'Watch the loss',
  fixSearching: 'Searching for safer settings…',
  fixNotSearched: 'The search for safer settings did not finish.',
  fixFound: (changes: Value) => `The search finds no loss with ${changes}.`,
  fixFoundBlocking: (changes: Value) =>
    `The search finds no loss with ${changes}, but writes are blocked.`,
  fixClearsElr:
    'Change min.insync.replicas only while every partition has a leader, because the change clears the ELR.',
  fixNeedsAll: 'Writes then stop whenever one broker is down.',
  applyFix: 'Apply',
  compareFix: 'Compare',
  noFix: 'Every setting tried still loses records. Keep a copy outside this cluster.',
  noFixForPowerLoss:
    'Give the zones separate power, or set flush.messages=1, which is slow and was not searched.',
  noFixForPowerLossInOneZone:
    'Use several zones with separate power, or set flush.messages=1, which is slow and was not searched.',
  fixUnfinished: 'The search for safer settings reached its limit without finding any.',
});
