import { messages, type Value } from '#i18n/messages';

/** Event sentences about processes, registrations, configuration, the network and background traffic. */
export const clusterSentence = messages('cluster-sentence', {
  advancedByLeaderAlone: (leader: Value, from: Value, to: Value) =>
    `Broker ${leader} advances the high watermark from ${from} to ${to}. It is the only member of the ISR.`,
  advancedByIsr: (leader: Value, from: Value, to: Value, isr: Value) =>
    `Broker ${leader} advances the high watermark from ${from} to ${to}. Every replica in the ISR ${isr} has reached that offset.`,
  advancedOnStaleView: (leader: Value, from: Value, to: Value, isr: Value) =>
    `Broker ${leader} advances the high watermark from ${from} to ${to}. It wrongly believes that every replica in ${isr} has reached that offset.`,
  advancedByUnconfirmedIsr: (leader: Value, from: Value, to: Value, isr: Value) =>
    `Broker ${leader} advances the high watermark from ${from} to ${to}. It already uses the ISR ${isr}, which the controller has not confirmed.`,
  advancedByMaximalIsr: (leader: Value, from: Value, to: Value, isr: Value) =>
    `Broker ${leader} advances the high watermark from ${from} to ${to}. Every replica in the maximal ISR ${isr}, which includes the follower being added, has reached that offset.`,
  crashes: (name: Value) => `${name} crashes.`,
  quorumCrashes:
    'The whole controller quorum crashes. If only the active controller crashed, a standby would take over within seconds.',
  crashesAndLoses: (name: Value, from: Value) =>
    `${name} crashes and loses its unflushed records, starting at offset ${from}.`,
  paused: (name: Value) => `${name} is paused. Incoming messages queue up until it resumes.`,
  resumes: (name: Value) => `${name} resumes, unaware of anything that happened during the pause.`,
  starts: (name: Value) => `${name} starts.`,
  brokerStarts: (name: Value) =>
    `${name} starts. Once it is up, it will register with the controller.`,
  shutdownRequested: (name: Value) => `${name} requests a controlled shutdown.`,
  stops: (name: Value) =>
    `${name} shuts down cleanly. It checkpoints its high watermark and writes a clean-shutdown marker.`,
  stopsWithoutMarker: (name: Value) =>
    `${name} shuts down. It cannot write a clean-shutdown marker to every log directory.`,
  losesLog: (name: Value) => `${name} loses its partition directory while it is down.`,
  losesCleanFile: (name: Value) =>
    `${name} loses its clean-shutdown marker. Its last shutdown will look like a crash.`,
  registered: (broker: Value, epoch: Value) =>
    `The controller registers broker ${broker} with broker epoch ${epoch}. The broker stays fenced until it is ready.`,
  fencedToStop: (broker: Value) =>
    `The controller fences broker ${broker}, which leads no partitions and can now shut down.`,
  fenced: (broker: Value) => `The controller fences broker ${broker}.`,
  fencedRule: 'A fenced broker cannot become leader or join the ISR.',
  unfenced: (broker: Value) => `The controller unfences broker ${broker}.`,
  unfencedRule: 'It can become leader and join the ISR again.',
  shuttingDown: (broker: Value) => `The controller marks broker ${broker} as shutting down.`,
  shuttingDownRule: 'It can no longer become leader or join the ISR.',
  unregistered: (broker: Value) => `The controller unregisters broker ${broker}.`,
  previousSessionActive: 'The session of its previous incarnation has not expired',
  registrationRejected: (broker: Value, reason: Value, retry: Value) =>
    `The controller rejects broker ${broker}’s registration. ${reason}. The broker will retry in ${retry}.`,
  configChanges: (name: Value, from: Value, to: Value) =>
    `The controller changes ${name} from ${from} to ${to}.`,
  configApplied: (broker: Value, name: Value, to: Value, from: Value) =>
    `Broker ${broker} applies the change of ${name} from ${from} to ${to}.`,
  linkHeld: (from: Value, to: Value) => `The link from ${from} to ${to} now holds all messages.`,
  messageSent: (kind: Value, from: Value, to: Value) =>
    `The ${kind} from ${from} to ${to} is in flight.`,
  messageArrives: (kind: Value, from: Value, to: Value) =>
    `The ${kind} from ${from} to ${to} is delivered.`,
  messageLost: (kind: Value, from: Value, to: Value) =>
    `The ${kind} from ${from} to ${to} is lost.`,
  messageDelayed: (kind: Value, from: Value, to: Value, delay: Value) =>
    `The ${kind} from ${from} to ${to} will now arrive in ${delay}.`,
  messageBlocked: (kind: Value, from: Value, to: Value) =>
    `The ${kind} from ${from} to ${to} has to wait. An earlier message on the same connection has not arrived, and TCP delivers in order.`,
  messageUndeliverable: (kind: Value, from: Value, to: Value) =>
    `The ${kind} from ${from} to ${to} is not delivered. An earlier message on the same connection was lost, and TCP delivers in order.`,
  messageHeld: (kind: Value, from: Value, to: Value) =>
    `The ${kind} from ${from} to ${to} is held.`,
  heartbeat: (name: Value) => `${name} sends a heartbeat.`,
  heartbeatAnswered: (name: Value) => `${name} responds to a heartbeat.`,
  fetchSent: (name: Value) => `${name} sends a fetch request.`,
  fetchParked: (name: Value) => `${name} delays a fetch response because it has no new records.`,
  fetchAnsweredEmpty: (name: Value) => `${name} sends an empty fetch response.`,
  fetchFailedAgain: (name: Value) => `${name} still cannot reach its leader.`,
  fetchedNothing: (name: Value) => `${name} receives an empty fetch response.`,
  staleReply: (name: Value) => `${name} ignores a stale response.`,
  metadataApplied: (name: Value) => `${name} applies a metadata update. Its role does not change.`,
  isrChecked: (name: Value) => `${name} runs its ISR check and proposes no change.`,
  sessionsChecked: (name: Value) => `${name} checks the broker sessions. None has expired.`,
  checkpointWritten: (name: Value) => `${name} checkpoints its high watermark to disk.`,
  registrationSent: (name: Value) => `${name} sends a registration request.`,
  becameLeader: (broker: Value, epoch: Value, start: Value, highWatermark: Value | null) =>
    `Broker ${broker} becomes the leader in epoch ${epoch}. The epoch starts at offset ${start}, and the broker keeps its log${highWatermark === null ? '' : ` and its high watermark of ${highWatermark}`}.`,
  linkDisconnected: (from: Value, to: Value) => `The link from ${from} to ${to} is disconnected.`,
  isolated: (node: Value) =>
    `${node} is isolated from the rest of the cluster, but not from clients.`,
  isolatedToo: (node: Value) => `${node} is isolated from the rest of the cluster.`,
  disconnected: (node: Value, peer: Value) =>
    `${node} is disconnected from ${peer} in both directions.`,
  messagesWait: 'Messages wait until the outage ends, unless they time out first.',
  reconnected: (node: Value, peer: Value) => `${node} is reconnected to ${peer}.`,
  allReconnected: (node: Value) => `${node} is reconnected to the cluster.`,
  restoredWhileDown: (node: Value, peer: Value) =>
    `${node} is still down, but its network link to ${peer} is restored.`,
  allRestoredWhileDown: (node: Value) =>
    `${node} is still down, but its network links are restored.`,
  messagesInFlightLost: (lost: number) =>
    lost === 1 ? '1 message in flight is lost.' : `${lost} messages in flight are lost.`,
  linkOpen: (from: Value, to: Value, delay: Value | null) =>
    `The link from ${from} to ${to} now ${delay === null ? 'delivers messages' : `has a delay of ${delay}`}.`,
  becameFollower: (broker: Value, leader: Value, epoch: Value) =>
    `Broker ${broker} starts following broker ${leader} in leader epoch ${epoch}.`,
  learnsOfLeader: (broker: Value, leader: Value, epoch: Value) =>
    `Broker ${broker} learns that broker ${leader} is the leader in epoch ${epoch}, but does not fetch.`,
  learnsOfNoLeader: (broker: Value, epoch: Value) =>
    `Broker ${broker} learns that the partition has no leader in epoch ${epoch}.`,
  stepsDown: 'It steps down as leader.',
  logDirOffline: (broker: Value) =>
    `The controller learns that a log directory of broker ${broker} is offline. The broker is not fenced.`,
});
