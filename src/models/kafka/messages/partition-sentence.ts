import { messages, type Value } from '#i18n/messages';

/** Sentences about the controller’s changes to the partition. One event combines several of them. */
export const partitionSentence = messages('partition-sentence', {
  createdLeaderless: (replicas: Value, isr: Value) =>
    `The controller creates the partition on ${replicas}. It has no leader, and the ISR is ${isr}.`,
  created: (replicas: Value, leader: Value, epoch: Value, isr: Value) =>
    `The controller creates the partition on ${replicas}. Broker ${leader} is the leader in epoch ${epoch}, and the ISR is ${isr}.`,
  fenced: (broker: Value) => `The controller fences broker ${broker}.`,
  unfenced: (broker: Value) => `The controller unfences broker ${broker}.`,
  shutdown: (broker: Value) => `The controller lets broker ${broker} shut down.`,
  registered: (broker: Value) => `The controller registers broker ${broker} again.`,
  unregistered: (broker: Value) => `The controller unregisters broker ${broker}.`,
  alterPartition: (broker: Value) =>
    `The controller accepts broker ${broker}’s AlterPartition request.`,
  preferredElection: 'The controller runs a preferred leader election.',
  uncleanElection: 'The controller runs an unclean leader election.',
  minIsrChanged: 'The controller applies the new min.insync.replicas.',
  electedFromIsr: (leader: Value, epoch: Value) =>
    `Broker ${leader}, the first active ISR member, becomes the leader in epoch ${epoch}.`,
  electedFromElr: (leader: Value, epoch: Value) =>
    `Broker ${leader} is elected leader from the ELR in epoch ${epoch}.`,
  electedLastKnown: (leader: Value, epoch: Value) =>
    `Broker ${leader}, the last known leader, is elected in epoch ${epoch}, risking data loss.`,
  electedUnclean: (leader: Value, epoch: Value) =>
    `Broker ${leader} is elected from outside the ISR in epoch ${epoch}, risking data loss.`,
  elected: (leader: Value, epoch: Value) =>
    `Broker ${leader} becomes the leader in epoch ${epoch}.`,
  electedWhileDown: (leader: Value, epoch: Value) =>
    `The controller elects broker ${leader} in epoch ${epoch}, although that broker is down.`,
  leaderKept: (leader: Value, epoch: Value) =>
    `Broker ${leader} remains the leader, now in epoch ${epoch}.`,
  offline: (epoch: Value) => `The partition goes offline in epoch ${epoch}.`,
  stillOffline: 'The partition still has no leader.',
  lastKnownLeader: (leader: Value) => `Broker ${leader} is the last known leader.`,
  lastKnownLeaderCleared: 'The last known leader is cleared.',
  lastMemberKept: (broker: Value) => `Broker ${broker} stays in the ISR as its last member.`,
  shrinkAccepted: (brokers: Value, leader: Value) =>
    `The controller removes ${brokers} from the ISR, as broker ${leader} requested.`,
  expansionAccepted: (brokers: Value, leader: Value) =>
    `The controller adds ${brokers} to the ISR, as broker ${leader} requested.`,
  isrNow: (isr: Value) => `The ISR is now ${isr}.`,
  elrNow: (elr: Value) => `The ELR is now ${elr}.`,
  isrAndElrNow: (isr: Value, elr: Value) => `The ISR is ${isr} and the ELR is ${elr}.`,
  emptySet: 'empty',
  partitionEpochNow: (epoch: Value) => `The partition epoch is now ${epoch}.`,
  logDirOffline: (broker: Value) =>
    `The controller learns that the replica on broker ${broker} is offline.`,
  logDirAssigned: (broker: Value) =>
    `The controller records which log directory broker ${broker} chose for its replica.`,
});
