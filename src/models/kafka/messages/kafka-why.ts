import { messages, type Value } from '#i18n/messages';

/** Explanations of a Kafka broker’s role, of an offline partition and of the ISR. */
export const kafkaWhy = messages('kafka-why', {
  now: 'now',
  inTime: (time: Value) => `in ${time}`,
  noReplica: (broker: Value) => `Broker ${broker} has no replica of this partition.`,
  noLeader: 'The partition has no leader.',
  inElr:
    'It is in the ELR, so the controller assumes it has all committed records and can elect it when the ISR is empty.',
  zombie: (broker: Value, own: Value, leader: Value, epoch: Value) =>
    `Broker ${broker} still thinks it is the leader in epoch ${own}, but broker ${leader} is the leader in epoch ${epoch}.`,
  zombieWithoutLeader: (broker: Value, own: Value, epoch: Value) =>
    `Broker ${broker} still thinks it is the leader in epoch ${own}, but the partition has no leader in epoch ${epoch}.`,
  zombieAccepts:
    'It still accepts acks=1 writes while it runs. An acks=all write succeeds only if its whole ISR replicates it. Records that the next leader does not have will be lost.',
  leaderUnaware: (broker: Value, epoch: Value) =>
    `Broker ${broker} was elected in epoch ${epoch}, but has not received that metadata yet.`,
  leadsNotRunning: (broker: Value, epoch: Value) =>
    `Broker ${broker} is the leader in epoch ${epoch}, but is not running.`,
  proposalPending: (isr: Value) =>
    `It has proposed the ISR ${isr} and is waiting for confirmation.`,
  leads: (broker: Value, epoch: Value, isr: Value) =>
    `Broker ${broker} is the leader in epoch ${epoch}. The leader is always in the ISR, which is ${isr}.`,
  inIsrLeaderUnread: (broker: Value, leader: Value) =>
    `Broker ${broker} is in the ISR. Only the controller can remove it, because broker ${leader} does not know yet that it is the leader.`,
  inIsrLeaderDown: (broker: Value, leader: Value) =>
    `Broker ${broker} is in the ISR. Only the controller can remove it, because the leader, broker ${leader}, is not running.`,
  outsideLeaderUnread: (broker: Value, leader: Value) =>
    `Broker ${broker} is not in the ISR. It cannot rejoin until broker ${leader} learns that it is the leader.`,
  outsideLeaderDown: (broker: Value, leader: Value) =>
    `Broker ${broker} is not in the ISR. It cannot rejoin while the leader, broker ${leader}, is not running.`,
  notRegistered: 'is not registered',
  isFenced: 'is fenced',
  isLeaving: 'is being fenced',
  isStopping: 'is shutting down',
  notInIsr: 'is not in the ISR',
  inNeither: 'is in neither the ISR nor the ELR',
  canBeElected: (broker: Value) =>
    `Broker ${broker} can be elected at the next change to the partition.`,
  notElected: (broker: Value, reason: Value) => `Broker ${broker} ${reason}.`,
  notElectedBoth: (broker: Value, reason: Value, other: Value) =>
    `Broker ${broker} ${reason} and ${other}.`,
  afterResume: 'only after the broker resumes',
  unlessCrashed:
    'That is only true if nothing was lost from its disk. A crash can lose unflushed records.',
  crashedLeavesElr: 'A broker that restarts after a crash is removed from the ELR.',
  firstLeads: (set: Value) =>
    `The first broker in ${set} to be unfenced becomes the leader, with no data loss.`,
  firstMayLack: (set: Value) =>
    `The first broker in ${set} to be unfenced becomes the leader. In this version, it may be missing records committed while the ISR was below min.insync.replicas.`,
  lastKnownAwaited: (leader: Value) =>
    `The ISR and ELR are empty, so the controller waits for the last known leader, broker ${leader}.`,
  uncleanOn:
    'Unclean leader election is enabled, so any unfenced replica can be elected when the controller next checks the partition. Changing the setting does not trigger that check.',
  uncleanIgnored:
    'Unclean leader election is enabled, but the KRaft controller ignores that setting before Kafka 3.9.',
  uncleanOff:
    'Unclean leader election is disabled, so it is not enough for a replica to be running.',
  offlineElectable: (epoch: Value) =>
    `The partition has had no leader since epoch ${epoch}, but a replica can now be elected.`,
  offlineIsr: (epoch: Value, isr: Value) =>
    `The partition has had no leader since epoch ${epoch}. No member of the ISR ${isr} can be elected.`,
  offlineElr: (epoch: Value, elr: Value) =>
    `The partition has had no leader since epoch ${epoch}. The ISR is empty, and no member of the ELR ${elr} can be elected.`,
  isrLeaderless: (isr: Value) => `The ISR is ${isr}, and the partition has no leader.`,
  leaderHasOldIsr: (leader: Value, isr: Value) =>
    `Broker ${leader} still uses the ISR ${isr} because it has not received the change yet.`,
  usesMaximalIsr: (leader: Value, isr: Value) =>
    `Broker ${leader} has proposed ${isr}. Until the controller responds, it uses the maximal ISR, the union of both sets.`,
  usesProposedIsr: (leader: Value, isr: Value) =>
    `Broker ${leader} has proposed ${isr} and uses it without waiting for confirmation.`,
  enough: (size: Value, min: Value) =>
    `The ISR size (${size}) satisfies min.insync.replicas (${min}), so acks=all writes are accepted.`,
  tooFew: (size: Value, min: Value) =>
    `The ISR size (${size}) is below min.insync.replicas (${min}), so acks=all writes are rejected and the high watermark does not advance.`,
  tooFewMoves: (size: Value, min: Value) =>
    `The ISR size (${size}) is below min.insync.replicas (${min}), so acks=all writes are rejected. In this version, the high watermark still advances.`,
  takesNoWrite: (leader: Value) =>
    `Broker ${leader} is not acting as leader, so it accepts no writes regardless of the ISR size.`,
  elr: (elr: Value) =>
    `The ELR is ${elr}. These replicas left the ISR when it fell below min.insync.replicas. They should have all committed records and can be elected when the ISR is empty.`,
  isr: (isr: Value, epoch: Value) =>
    `The controller committed the ISR ${isr} in partition epoch ${epoch}.`,
  isDown: (broker: Value) => `Broker ${broker} is down.`,
  hasStopped: (broker: Value) => `Broker ${broker} has shut down.`,
  isPaused: (broker: Value) => `Broker ${broker} is paused.`,
  isStarting: (broker: Value) =>
    `Broker ${broker} is starting, and its registration is not confirmed yet.`,
  isStillFenced: (broker: Value) => `Broker ${broker} is registered but still fenced.`,
  waitsForUnfencing: (broker: Value) =>
    `Broker ${broker} is waiting for confirmation that it is unfenced.`,
  brokerStopping: (broker: Value) => `Broker ${broker} is shutting down.`,
  brokerNotRegistered: (broker: Value) => `Broker ${broker} is not registered.`,
  hasFenced: (broker: Value) => `The controller has fenced broker ${broker}.`,
  sessionEnds: (until: Value) =>
    `Without a heartbeat, its session expires ${until}, and the controller fences it at the next check.`,
  sessionUnwatched: 'No broker can be fenced while the controller is not running.',
  downNoFetch: (broker: Value) => `Broker ${broker} is not fetching because it is down.`,
  pausedNoFetch: (broker: Value) => `Broker ${broker} is not fetching because it is paused.`,
  zombieNoFetch: (broker: Value, epoch: Value) =>
    `Broker ${broker} is not fetching because it thinks it is the leader in epoch ${epoch}.`,
  leaderlessNoFetch: (broker: Value) =>
    `Broker ${broker} is not fetching because it knows of no leader.`,
  stoppingNoFetch: (broker: Value) =>
    `Broker ${broker} is not fetching because it is shutting down.`,
  fetchesFromOther: (broker: Value, leader: Value) =>
    `Broker ${broker} is still fetching from broker ${leader}.`,
  stoppedFetching: (broker: Value) =>
    `Broker ${broker} has stopped fetching until it receives new metadata.`,
  fetchesNow: (broker: Value) => `Broker ${broker} is about to fetch.`,
  backsOff: (broker: Value, until: Value) =>
    `Broker ${broker} is backing off and will fetch again ${until}.`,
  fetchParked: (until: Value) =>
    `Its fetch is waiting at the leader. If no records arrive, the leader responds ${until}.`,
  linkDisconnected: (from: Value, to: Value) =>
    `Its fetch gets no response because the link from broker ${from} to broker ${to} is disconnected.`,
  linkHeld: (from: Value, to: Value) =>
    `Its fetch gets no response because the link from broker ${from} to broker ${to} is holding messages.`,
  fetchLost: (until: Value) =>
    `No response to its fetch is in flight. The fetch times out ${until}.`,
  fetchHeld: 'Its fetch request or the response is being held.',
  fetchAtPaused: 'Its fetch gets no response because the leader is paused.',
  fetchInFlight: 'Its fetch request or the response is in flight.',
});
