import { messages, type Value } from '#i18n/messages';

/** Event sentences about AlterPartition, and the sentences that explain a proposal or an error. */
export const isrProposal = messages('isr-proposal', {
  neverCaughtUp: 'The follower has never caught up in this leader epoch.',
  slowLeader: 'The leader’s own slow disk has held up the fetches.',
  lagging: (ago: Value, limit: Value) =>
    `The follower was last caught up ${ago} ago, and the limit is ${limit}.`,
  reached: (end: Value, highWatermark: Value) =>
    `The follower’s LEO (${end}) has reached the high watermark (${highWatermark}).`,
  reachedStart: (end: Value, highWatermark: Value, start: Value) =>
    `The follower’s LEO (${end}) has reached the high watermark (${highWatermark}) and the start of the leader epoch (${start}).`,
  staleBrokerEpoch: 'The request has a stale broker epoch.',
  notController: 'The request has a newer epoch than this controller knows.',
  fencedLeaderEpoch: 'The request has a stale leader epoch.',
  invalidUpdateVersion: 'The request has a stale partition epoch.',
  ineligibleReplica: 'A proposed replica is fenced, is shutting down or has a new broker epoch.',
  newLeaderElected: 'The change led to the election of another leader.',
  invalidRequest: 'The request is not valid for the partition’s current state.',
  operationNotAttempted: 'An earlier proposal is still in flight.',
  acceptedUnchanged: (leader: Value, isr: Value) =>
    `The controller accepts broker ${leader}’s AlterPartition request. The ISR is already ${isr}, so nothing changes.`,
  rejected: (leader: Value, isr: Value, error: Value) =>
    `The controller rejects broker ${leader}’s proposed ISR ${isr} with ${error}.`,
  ignores: (leader: Value) =>
    `Broker ${leader} ignores the AlterPartition response. A metadata update has already settled the proposal.`,
  goesBack: (leader: Value) =>
    `Broker ${leader} drops its proposal and reverts to the last committed ISR.`,
  staysPending: (leader: Value) =>
    `Broker ${leader} keeps its proposal pending until a metadata update settles it.`,
  asksAgain: (leader: Value) => `Broker ${leader} retries its AlterPartition request.`,
  confirmedLate: (leader: Value, isr: Value, epoch: Value) =>
    `Broker ${leader} learns that the controller committed the ISR ${isr}. It was already using that ISR. The partition epoch is ${epoch}.`,
  otherError: (error: Value) => `The error is ${error}.`,
  shrinkProposed: (leader: Value, brokers: Value) =>
    `Broker ${leader} asks the controller to remove ${brokers} from the ISR.`,
  expansionProposed: (leader: Value, brokers: Value) =>
    `Broker ${leader} asks the controller to add ${brokers} to the ISR.`,
  isrChanged: (leader: Value, isr: Value, previous: Value) =>
    `Broker ${leader} now uses the ISR ${isr} instead of ${previous}.`,
  isrKept: (leader: Value, isr: Value) => `Broker ${leader} keeps using the ISR ${isr}.`,
  confirmedByResponse: (epoch: Value) =>
    `The controller’s response confirms it, with partition epoch ${epoch}.`,
  confirmedByMetadata: (epoch: Value) =>
    `A metadata update confirms it, with partition epoch ${epoch}.`,
});
