import { messages, type Value } from '#i18n/messages';

/** The commands that reassign the partition and delete records, and their forms. */
export const replicaCommands = messages('replica-commands', {
  reassignName: 'Reassign replicas',
  reassign: (replicas: Value) => `Reassign the partition to the replicas ${replicas}.`,
  replicasLabel: 'Replicas',
  replicasHint: 'Broker ids, with the preferred leader first.',
  assignmentHint: 'Broker ids, with the preferred leader first. Leave empty to use all brokers.',
  tooManyReplicas: (most: Value) => `Name at most ${most} brokers.`,
  cancelName: 'Cancel reassignment',
  cancel: 'Cancel the reassignment in progress.',
  deleteRecordsName: 'Delete records',
  deleteRecords: (offset: Value) => `Delete the records before offset ${offset}.`,
  deleteCommitted: 'Delete all records below the high watermark.',
  beforeLabel: 'Before offset',
  beforeHint: 'Use -1 for the high watermark.',
  reassignThrottled: (replicas: Value, rate: Value) =>
    `Reassign the partition to the replicas ${replicas}, throttled to ${rate}.`,
  throttleLabel: 'Throttle in MB/s',
  throttleHint:
    'Each record counts as 1 MB, and in-sync followers use up the rate too. Empty: no new throttle.',
  verifyName: 'Verify reassignment',
  verify: 'Verify that the reassignments are complete, and remove their throttle.',
  throttleNotANumber: (text: Value) => `“${text}” is not a number. Type a rate such as 2 or 0.5.`,
  throttleTooLow: 'The rate must be above zero, or the new replica could never copy anything.',
  throttleTooHigh: (most: Value) => `The rate can be at most ${most} MB/s.`,
  throttleTooFine: (least: Value) =>
    `The rate must be at least ${least} MB/s. Kafka measures it over 11 s, so with records of 1 MB it cannot keep to a lower one.`,
});
