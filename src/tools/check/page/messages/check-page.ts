import { messages, type Value } from '#i18n/messages';

/** The configuration check: its URL, its progress and its bounds. */
export const checkPage = messages('check-page', {
  heading: 'Can this configuration lose data?',
  unknownParameter: (parameter: Value, known: Value) =>
    `The URL’s parameter ${parameter} is unknown and was ignored. The parameters are ${known}.`,
  invalidParameter: (parameter: Value, value: Value, choices: Value, used: Value) =>
    `The URL sets ${parameter} to ${value}, which is not one of ${choices}. The check uses ${used} instead.`,
  minIsrAboveReplicas:
    'min.insync.replicas is larger than the number of replicas. From Kafka 3.7 on, the number of replicas counts instead. Older versions reject every write with acks=all.',
  noWriteSucceeds: (minIsr: Value, replicas: Value, version: Value) =>
    `No write can succeed: min.insync.replicas is ${minIsr} and the replication factor is ${replicas}, so Kafka ${version} rejects every write with acks=all. Add replicas or lower the minimum.`,
  nothingToLose: 'No record is ever acknowledged, so the search says nothing about safety.',
  dependentCount: (count: Value) =>
    `${count} ${count === 1 ? 'verdict depends' : 'verdicts depend'} on your answers.`,
  usePersistentStorage: 'Check with persistent storage',
  ephemeralCount: (count: Value) =>
    `Without persistent storage, a loss is still possible in ${count} more.`,
  othersMayMatter: 'A row may also depend on settings that it does not name.',
  assumedValues:
    'Writes, runs and safer settings are those of the values shown above, including the uncertain ones.',
  searching: 'Searching…',
  progressLabel: 'Progress of the search',
  rowsDone: (done: Value, total: Value) => `${done} of ${total}`,
  searchingFixes: 'Searching for safer settings…',
  cancelled: (done: Value, total: Value) =>
    `You cancelled the search with ${done} of ${total} rows checked. Nothing is known about the others.`,
  failed: 'The search could not finish. Close other tabs to free memory, or reload the page.',
  searchingButton: 'Cancel',
  cancelledButton: 'Resume',
  failedButton: 'Try again',
  lossCount: (count: Value, total: Value) =>
    `Acknowledged records can be lost in ${count} of ${total} kinds of failure.`,
  unfinishedCount: (count: Value, total: Value) =>
    `The search reached its limit in ${count} of ${total}, where a loss is still possible.`,
  noLossAnywhere: 'No loss was found within the bounds of each row.',
  method:
    'Each row tries its faults at every point of a short run, on every broker and in every order. “No loss was found” holds only within that row’s bounds.',
  boundsSummary: 'Bounds, and the number of runs tried',
  bounds: (records: Value, faults: Value, wait: Value) =>
    `A run has at most ${records} ${records === 1 ? 'record' : 'records'} and ${faults} ${faults === 1 ? 'fault' : 'faults'}. The cluster counts as settled after ${wait} without a change.`,
  choices: (count: Value) =>
    `There are ${count} ways to pick the affected brokers and their order, and the search covers each.`,
  limitedInterruptions: (count: Value) =>
    `Only ${count} ${count === 1 ? 'action' : 'actions'} of a run may come before the cluster has settled.`,
  lateRepairs: 'Repairs are tried only after the cluster has settled.',
  methodLimited:
    'With this many replicas, the rows marked “fewer timings” try only some of the points.',
  effort: (runs: Value, states: Value) =>
    `The search tried ${runs} runs and visited ${states} states.`,
  meaning: (limit: Value) =>
    `A loss is judged after everything is repaired and has settled. With acks=0, a successful callback counts as an acknowledgement. Writes continue if no send waits longer than ${limit}, and pause if they resume by themselves while the failure lasts.`,
  modelLimits:
    'The search runs a model of one partition with Kafka’s default timeouts, not your cluster.',
});
