import { messages, type Value } from '#i18n/messages';

/** What a timer will do when it fires; `who` is the process that it belongs to. */
export const upcoming = messages('upcoming', {
  register: (who: Value) => `${who} registers with the controller`,
  unfence: (who: Value) => `${who} is ready and asks to be unfenced`,
  heartbeat: (who: Value) => `${who} sends a heartbeat`,
  fetch: (who: Value, leader: Value) => `${who} fetches from broker ${leader}`,
  fetchTimeout: (who: Value) => `${who} times out its fetch if no response has arrived`,
  longPoll: (who: Value) => `${who} sends an empty response to any fetch that is still waiting`,
  produceTimeout: (who: Value) =>
    `${who} fails the produce request with REQUEST_TIMED_OUT if it is still waiting`,
  alterPartitionRetry: (who: Value) => `${who} retries AlterPartition if no response has arrived`,
  isrCheckNotLeader: (broker: Value) =>
    `broker ${broker} skips its ISR check because it is not the leader`,
  isrCheckNoChange: (broker: Value) =>
    `broker ${broker} runs its ISR check, with no change expected`,
  isrCheck: (broker: Value, out: Value) =>
    `broker ${broker} runs its ISR check and is expected to propose removing ${out}`,
  checkpoint: (who: Value, highWatermark: Value) =>
    `${who} checkpoints its high watermark (${highWatermark}) to disk`,
  retentionCheck: (who: Value) => `${who} checks whether its log segment has expired`,
  deleteRecordsTimeout: (who: Value) => `${who} times out DeleteRecords if it is still waiting`,
  sessionCheck: 'the controller checks for expired broker sessions',
  sessionCheckFences: (over: Value) =>
    `the controller checks for expired sessions and fences ${over}`,
  preferred: 'the controller checks whether the preferred replica is the leader',
  preferredExpected: (broker: Value) =>
    `the controller is expected to move leadership back to broker ${broker}, the preferred replica`,
  unclean: 'the controller checks whether to run an unclean leader election',
  uncleanExpected: 'the controller is expected to run an unclean leader election',
  logDirFailure: (who: Value) => `${who} handles an I/O error`,
  logDirReportTimeout: (who: Value) =>
    `${who} shuts down, unless the controller confirms its offline log directory first`,
  slowIo: (who: Value) => `${who} finishes an operation on its slow disk`,
});
