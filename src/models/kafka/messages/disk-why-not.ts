import { messages, type Value } from '#i18n/messages';

/** The clauses of “Why not?” about log directories, failed partitions and throttles. `disk` is one of the first two. */
export const diskWhyNot = messages('disk-why-not', {
  onlyDisk: (broker: Value) => `broker ${broker}’s disk`,
  oneDisk: (broker: Value, dir: Value) => `broker ${broker}’s log directory ${dir}`,
  // What is in the way.
  failed: (disk: Value) => `${disk} has failed`,
  full: (disk: Value) => `${disk} is full`,
  halted: (broker: Value) => `broker ${broker} has halted after an I/O error`,
  offlineUntilRestart: (disk: Value) => `${disk} is repaired but stays offline until a restart`,
  leaderOffline: (broker: Value) => `the replica of the leader, broker ${broker}, is offline`,
  stillAwaited: (broker: Value) =>
    `broker ${broker}’s replica is offline, but the leader still waits for it because the broker is not fenced`,
  partitionFailed: (broker: Value) =>
    `broker ${broker}’s fetcher has marked the partition as failed`,
  slowAppend: (disk: Value, time: Value) => `${disk} takes ${time} for each append`,
  slowRead: (disk: Value, time: Value) => `the leader takes ${time} for each read from ${disk}`,
  slowIoUnderWay: (broker: Value) => `broker ${broker} is still waiting for its disk`,
  throttled: (broker: Value, rate: Value, end: Value, needed: Value) =>
    `broker ${broker} is throttled to ${rate}, and has reached offset ${end} of ${needed}`,
  outpaced: (broker: Value) =>
    `the producers write faster than broker ${broker} can copy under a throttle that in-sync followers use up too`,
  // What follows from that.
  reassignmentWaits: 'the reassignment cannot complete',
  // What would change it.
  repair: (disk: Value) => `repair ${disk}`,
  repairAndRestart: (disk: Value) => `repair ${disk}, and then restart the broker`,
  shutDownAndStart: (broker: Value) => `shut down broker ${broker}, and start it again`,
  awaitLagThenProduce: (time: Value) =>
    `wait ${time} for replica.lag.time.max.ms to pass, and then produce another record`,
  raiseThrottle:
    'raise the throttle above the write rate times the number of followers, or produce more slowly',
  awaitOrRaiseThrottle: 'wait, or raise the throttle',
  awaitOrVerify: 'wait, or verify the reassignment, which removes its throttle',
  onlyDelayed: (broker: Value) =>
    `a slow disk only delays broker ${broker}, which is in the ISR whenever it has caught up`,
  withinLagTime: (broker: Value, time: Value, limit: Value) =>
    `broker ${broker}’s disk takes only ${time}, and the lag limit is ${limit}`,
});
