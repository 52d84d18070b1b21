import { messages, type Value } from '#i18n/messages';

/** Explanations of a Kafka follower’s ISR membership and of the high watermark. */
export const kafkaFollower = messages('kafka-follower', {
  noCheck: 'The leader is not running its ISR check.',
  nextCheck: (until: Value) => `The leader runs its next ISR check ${until}.`,
  outUnheard: (broker: Value, leader: Value) =>
    `The controller has removed broker ${broker} from the ISR, but the leader, broker ${leader}, does not know yet.`,
  inUnheard: (broker: Value, leader: Value) =>
    `The controller has added broker ${broker} to the ISR, but the leader, broker ${leader}, does not know yet.`,
  removalPending: (broker: Value, isr: Value) =>
    `Broker ${broker} is still in the ISR. The leader has proposed ${isr} and is waiting for confirmation.`,
  countsUntilThen: 'Until then, the high watermark still waits for this follower.',
  countsNoMore:
    'In this version, the leader stops waiting for the follower as soon as it proposes the change.',
  inFlight: 'Only one ISR change can be in flight at a time.',
  inOutOfSync: (broker: Value, end: Value, leaderEnd: Value, ago: Value, limit: Value) =>
    `Broker ${broker} is still in the ISR, but is out of sync. Its LEO is ${end} and the leader’s is ${leaderEnd}. It was last caught up ${ago} ago, and the limit is ${limit}.`,
  inCaughtUp: (broker: Value, end: Value) =>
    `Broker ${broker} is in the ISR because its LEO (${end}) equals the leader’s.`,
  staysWhileSilent:
    'While nothing is appended, the leader keeps it in the ISR even if it stops fetching. If its heartbeats stop, the controller removes it.',
  inRecently: (broker: Value, ago: Value, limit: Value) =>
    `Broker ${broker} is in the ISR because it was caught up ${ago} ago, within the limit of ${limit}.`,
  inSinceElection: (broker: Value, ago: Value, limit: Value) =>
    `Broker ${broker} is in the ISR because it counts as caught up when this leader epoch began, ${ago} ago. The limit is ${limit}.`,
  endKnown: (end: Value, leaderEnd: Value, until: Value) =>
    `Its LEO at its last fetch was ${end}, and the leader’s is ${leaderEnd}. Unless it catches up, it will be out of sync ${until}.`,
  endUnknown: (leaderEnd: Value, until: Value) =>
    `Its LEO is unknown in this leader epoch, and the leader’s is ${leaderEnd}. Unless it catches up, it will be out of sync ${until}.`,
  leaderViewDiffers: (broker: Value, fetchOffset: Value, end: Value) =>
    `The leader only knows broker ${broker}’s last fetch offset, ${fetchOffset}. The follower’s log now ends at offset ${end}.`,
  noRegistration: 'the leader’s metadata has no registration for it',
  isFenced: 'it is fenced',
  seemsFenced: 'the leader’s metadata still shows it as fenced',
  isStopping: 'it is shutting down',
  notFetched: 'it has not fetched in this leader epoch',
  otherEpoch: (fetched: Value, known: Value) =>
    `its last fetch had broker epoch ${fetched}, but the leader’s metadata has ${known}`,
  additionPending: (broker: Value, isr: Value) =>
    `Broker ${broker} is not in the ISR yet. The leader has proposed ${isr} and is waiting for confirmation.`,
  countsAlready: 'The high watermark already waits for this follower.',
  knowsNewer: 'The controller has newer metadata that the leader has not received yet.',
  out: (broker: Value, reasons: Value) => `Broker ${broker} is not in the ISR: ${reasons}.`,
  betweenReasons: ', ',
  outInFlight: (broker: Value, isr: Value) =>
    `Broker ${broker} is in sync and eligible, but cannot join the ISR while the change to ${isr} is in flight.`,
  outOlderRequest: (broker: Value) =>
    `Broker ${broker} is in sync and eligible, but cannot join the ISR until the leader’s earlier AlterPartition request gets a response.`,
  outUntilFetch: (broker: Value) =>
    `Broker ${broker} is in sync and eligible. The leader will propose adding it to the ISR at its next fetch.`,
  hwLeaderless: 'The high watermark cannot advance because the partition has no leader.',
  nothingReadable: 'Consumers cannot read any records yet.',
  lastReadable: (offset: Value) => `Consumers can read up to and including offset ${offset}.`,
  servesNobody: (broker: Value) => `Broker ${broker} is not serving consumers right now.`,
  fromCheckpoint: 'This value comes from its checkpoint file, so more records may be committed.',
  hwUnchanged: (highWatermark: Value) => `The high watermark stays at ${highWatermark}.`,
  notReadYet: (broker: Value) => `Broker ${broker} does not know yet that it is the leader.`,
  hwAtLogEnd: (highWatermark: Value) =>
    `The high watermark is ${highWatermark}, the end of the leader’s log.`,
  leaderEnds: (end: Value) => `The leader’s log ends at offset ${end}.`,
  hwLeaderPaused: (highWatermark: Value) =>
    `The high watermark stays at ${highWatermark} because the leader is paused.`,
  hwNotRecomputed: (highWatermark: Value, target: Value) =>
    `The high watermark is still ${highWatermark}. All required replicas have reached ${target}, but the leader has not recomputed it yet.`,
  triggers:
    'The leader recomputes it after an append, a fetch that advances a follower, an AlterPartition response or a metadata update, never on a timer.',
  askedCounts: (isr: Value) =>
    `The proposed ISR ${isr} takes effect when the controller confirms it.`,
  controllerHas: (isr: Value) =>
    `The controller has committed the ISR ${isr}, but the leader does not know yet.`,
  hwUnderMinIsr: (highWatermark: Value, isr: Value, min: Value) =>
    `The high watermark stays at ${highWatermark} because the ISR ${isr} is smaller than min.insync.replicas (${min}).`,
  hwAwaitsFirstFetch: (highWatermark: Value, names: Value, epoch: Value) =>
    `The high watermark stays at ${highWatermark} because the leader has had no fetch from ${names} in epoch ${epoch}.`,
  holder: (broker: Value, end: Value) => `broker ${broker} (LEO ${end})`,
  hwHeldBack: (highWatermark: Value, holders: Value) =>
    `The high watermark is held at ${highWatermark} by ${holders}.`,
  countsEligible: (broker: Value) =>
    `The leader waits for broker ${broker}, which is not in the ISR but is eligible and was recently caught up.`,
  countsAsked: (broker: Value) =>
    `The leader waits for broker ${broker} because it has proposed adding that broker to the ISR.`,
  countsLeaving: (broker: Value) =>
    `The leader waits for broker ${broker} until the controller confirms its removal from the ISR.`,
  countsMember: (broker: Value) =>
    `The leader waits for broker ${broker} because it is in the ISR.`,
});
