import { messages, type Value } from '#i18n/messages';

/** Sentences about reassignments, throttles and the log start offset. */
export const replicaEvents = messages('replica-events', {
  started: (replicas: Value) => `The controller starts a reassignment to ${replicas}.`,
  waitsFor: (brokers: Value) => `The reassignment waits for ${brokers} to join the ISR.`,
  reassigned: (replicas: Value) => `The controller changes the replicas to ${replicas}.`,
  completed: (replicas: Value) => `The reassignment to ${replicas} is complete.`,
  cancelled: (replicas: Value) =>
    `The controller cancels the reassignment, leaving the replicas ${replicas}.`,
  accepted: (replicas: Value) => `The controller has accepted the reassignment to ${replicas}.`,
  invalid: (replicas: Value) =>
    `The reassignment to ${replicas} fails with INVALID_REPLICA_ASSIGNMENT. Name at least one registered broker, and name each only once.`,
  cancellationAccepted: 'The controller confirms that the reassignment is cancelled.',
  nothingToCancel: 'The cancellation fails with NO_REASSIGNMENT_IN_PROGRESS.',
  cancellationUnclean:
    'The cancellation fails with INVALID_REPLICA_ASSIGNMENT. None of the original replicas is in the ISR, and unclean elections are disabled.',
  replicaDeleted: (broker: Value) =>
    `Broker ${broker} learns that it is no longer a replica and deletes its log.`,
  deleteRecords: (broker: Value, offset: Value) =>
    `Broker ${broker} deletes the records before offset ${offset}, its new log start offset.`,
  retention: (broker: Value, offset: Value) =>
    `Retention deletes broker ${broker}’s expired segment. Its log now starts at offset ${offset}.`,
  leader: (broker: Value, offset: Value) =>
    `Broker ${broker} follows the leader and raises its log start offset to ${offset}.`,
  behindLeader: (broker: Value, offset: Value) =>
    `Broker ${broker} starts an empty log at offset ${offset}. The leader has deleted all earlier records.`,
  recordsDeleted: (offset: Value) =>
    `DeleteRecords succeeds with a low watermark of ${offset}. No replica on an unfenced broker serves earlier records.`,
  deletionAboveHighWatermark: (offset: Value) =>
    `DeleteRecords fails with OFFSET_OUT_OF_RANGE, because offset ${offset} is above the high watermark.`,
  deletionTimedOut:
    'DeleteRecords times out waiting for a follower. The leader’s records stay deleted.',
  deletionFailed: (broker: Value, error: Value) =>
    `DeleteRecords fails on broker ${broker} with ${error}.`,
  throttleSet: (rate: Value) => `Copying to new replicas is throttled to ${rate}.`,
  throttleRemoved: 'The throttle is removed.',
  leaderThrottles: (leader: Value, follower: Value) =>
    `Broker ${leader} has used up its throttled rate, so broker ${follower} gets no records for now.`,
  followerThrottles: (follower: Value) =>
    `Broker ${follower} has used up its throttled rate and pauses its copying.`,
});
