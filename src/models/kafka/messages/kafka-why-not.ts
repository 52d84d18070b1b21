import { messages, type Value } from '#i18n/messages';
import { zoneName } from '#i18n/zone-name';

/** The clauses of “Why not?”: what is in the way, what follows from that, and what would change it. */
export const kafkaWhyNot = messages('kafka-why-not', {
  so: (cause: Value, effect: Value) => `${cause}, so ${effect}`,
  and: (one: Value, other: Value) => `${one}, and ${other}`,
  theProducer: 'the producer',
  it: 'it',
  // What is in the way.
  hasCrashed: (broker: Value) => `broker ${broker} has crashed`,
  allCrashed: 'they have crashed',
  hasShutDown: (broker: Value) => `broker ${broker} has shut down`,
  isPaused: (broker: Value) => `broker ${broker} is paused`,
  isShuttingDown: (broker: Value) => `broker ${broker} is shutting down`,
  isStarting: (broker: Value) => `broker ${broker} is still starting`,
  stillFenced: (broker: Value) => `broker ${broker} is still fenced`,
  isDisconnected: (one: Value, other: Value) => `${one} is disconnected from ${other}`,
  zoneDisconnected: (zone: Value) => `zone ${zoneName(zone)} is disconnected from the others`,
  linkHolds: (one: Value, other: Value) =>
    `the link between ${one} and ${other} is holding messages`,
  slowLink: (broker: Value, delay: Value) =>
    `each fetch of broker ${broker} is delayed by ${delay}`,
  fetchHeld: (broker: Value) => `a fetch of broker ${broker} is being held`,
  fetchLost: (broker: Value) => `broker ${broker} is waiting for a fetch that the network lost`,
  noResponseInFlight: 'the client’s request has had no response, and none is on its way',
  leaderRestarts: (broker: Value) =>
    `the leader, broker ${broker}, has restarted and is not ready yet`,
  behindLostMessage: 'an earlier message on the client’s connection was lost',
  behindLateMessage: 'an earlier message on the client’s connection has not arrived',
  messageHeld: 'the request or its response is being held',
  noQuorum: 'the controller has lost its quorum',
  controllerCrashed: 'the controller has crashed',
  controllerPaused: 'the controller is paused',
  leaderPaused: (broker: Value) => `the leader, broker ${broker}, is paused`,
  leaderDown: (broker: Value) => `the leader, broker ${broker}, is down`,
  leaderUnaware: (broker: Value) => `broker ${broker} has not learned yet that it is the leader`,
  leaderMissesReplica: (broker: Value) =>
    `the leader has not learned yet that broker ${broker} is a replica`,
  missesLeader: (broker: Value, leader: Value) =>
    `broker ${broker} has not learned yet that broker ${leader} leads`,
  noLeader: 'the partition has no leader',
  awaitsElection: (obstacle: Value) => `no leader can be elected: ${obstacle}`,
  noCandidate: 'no replica is known to have every committed record',
  onlySafe: (brokers: Value) =>
    `the controller trusts only ${brokers} to have every committed record`,
  notAfterCrash: (clause: Value) =>
    `${clause} (a broker that has restarted after a crash no longer counts)`,
  awaitsRegistration: (brokers: Value) => `the controller is waiting for ${brokers} to register`,
  awaitsLastLeader: 'the controller is waiting for the last known leader',
  leaderIsHealthy: (leader: Value, wanted: Value) =>
    `broker ${leader} leads and is healthy, so the controller has no reason to elect broker ${wanted}`,
  preferredFollows: (preferred: Value, leader: Value) =>
    `the preferred leader, broker ${preferred}, is in sync, but broker ${leader} leads until the next election`,
  isRunning: (broker: Value) => `broker ${broker} is still running`,
  sessionNotExpired: (broker: Value) => `broker ${broker}’s session has not expired yet`,
  noReplica: (broker: Value) => `broker ${broker} has no replica of the partition`,
  changeInFlight: 'the controller has not confirmed the leader’s ISR change yet',
  noFetchSeen: (broker: Value) => `the leader is waiting for broker ${broker}’s next fetch`,
  isBehind: (broker: Value, end: Value, needed: Value) =>
    `broker ${broker} has reached offset ${end} and must reach offset ${needed}`,
  mustKeepRunning: (broker: Value) => `broker ${broker} is down, and its process must keep running`,
  fencedFirst: (broker: Value) =>
    `broker ${broker}’s heartbeats stopped, so the controller removed it before the leader could`,
  leaderStaysInIsr: (broker: Value) =>
    `broker ${broker} leads and is healthy, so it stays in the ISR`,
  isLeader: (broker: Value) => `broker ${broker} is now the leader itself`,
  keepsFetching: (broker: Value) =>
    `broker ${broker} keeps fetching from the leader, so it stays in sync`,
  missesNothing: (broker: Value) =>
    `broker ${broker} is not missing any record, so it is still in sync`,
  withinLag: (broker: Value, lag: Value, limit: Value) =>
    `broker ${broker} has lagged for ${lag}, and the limit is ${limit}`,
  checkPending: (broker: Value) => `the leader’s next ISR check has yet to remove broker ${broker}`,
  catchesUp: (broker: Value) =>
    `broker ${broker} keeps fetching, so it copies each new record at once`,
  isOnlyBehind: (broker: Value, count: Value) =>
    `broker ${broker} has stopped fetching, but is ${count === 0 ? 'not missing any record' : `only ${count} ${count === 1 ? 'record' : 'records'} behind`}`,
  underMinIsr: (size: Value, min: Value) =>
    `the ISR has ${size} ${size === 1 ? 'member' : 'members'} and min.insync.replicas is ${min}`,
  tooFewCopies: (size: Value, needed: Value) =>
    `the ISR has ${size} ${size === 1 ? 'member' : 'members'}, so a record gets fewer than ${needed} copies`,
  notConfirmed: (broker: Value) =>
    `broker ${broker} is in the ISR and has not confirmed the newest record`,
  notConfirmedOutside: (broker: Value) =>
    `broker ${broker} is about to join the ISR and has not confirmed the newest record`,
  notRecomputed: 'the leader has not checked its followers’ progress again',
  allCommitted: 'every record is already committed',
  isDeposed: (broker: Value) =>
    `the write went to broker ${broker}, which has been deposed and cannot commit anything`,
  responseNotSent: 'the leader has not responded yet',
  awaitsNextAttempt: 'the producer has not sent its next attempt yet',
  noAttemptSucceeded: 'none of the producer’s attempts has been acknowledged yet',
  attemptUnderWay: 'the request or its response is still in flight',
  behindRequest: (broker: Value, partition: Value) =>
    `broker ${broker} is still handling the producer’s earlier request for ${partition}`,
  awaitsOldLeader: (broker: Value) =>
    `the producer is still waiting for the old leader, broker ${broker}`,
  needsWholeIsr: (obstacle: Value) => `acks=all needs the whole ISR and ${obstacle}`,
  cannotChange: (obstacle: Value, controller: Value) =>
    `${obstacle}. Neither the ISR nor the leader can change, since ${controller}`,
  producerMissesLeader: 'the producer has not found the leader yet',
  awaitsNewWrite: 'the ISR is large enough, but no acks=all record has been written since',
  noWriteWaits: 'a follower has stopped fetching, but no acks=all record is waiting for it',
  commitsAtOnce: 'every in-sync replica keeps fetching, so each record is committed at once',
  retryIsOver: (broker: Value) =>
    `another broker responded to the retry before broker ${broker} could`,
  producerGaveUp: 'the producer has run out of time and stopped retrying',
  forgotLeadership: (broker: Value) =>
    `broker ${broker} is down, and a process that has ended no longer thinks that it leads`,
  knowsSuccessor: (broker: Value) =>
    `broker ${broker} has heard from the controller, and knows that it no longer leads`,
  heartbeatsArrive: (broker: Value) =>
    `the controller still gets broker ${broker}’s heartbeats, so it elects no other leader`,
  noWriteReached: (broker: Value) =>
    `no acks=all record is waiting at the deposed broker ${broker}`,
  isStillFollowed: (broker: Value) =>
    `broker ${broker}’s followers have heard of no other leader, so they still fetch from it and it can still commit`,
  needsNoFollower: (broker: Value) =>
    `broker ${broker} was the only ISR member, so it commits without any follower`,
  noSuccessor: (broker: Value) =>
    `broker ${broker} leads, and no other ISR member could replace it`,
  leaderNeverTruncates: (broker: Value) =>
    `broker ${broker} is the leader, and only a follower truncates its log`,
  nothingDiverges: (broker: Value, leader: Value) =>
    `broker ${broker} has no record that the new leader, broker ${leader}, lacks`,
  acceptsNoWrites: 'it no longer accepts writes',
  // What follows from that.
  staysOutside: (who: Value) => `${who} cannot join the ISR`,
  isFenced: (who: Value) => `${who} is fenced and leaves the ISR`,
  isRemoved: (who: Value) => `${who} lags and leaves the ISR`,
  staysInside: (broker: Value) => `broker ${broker} stays in the ISR`,
  notElectable: (who: Value) => `${who} is outside the ISR and cannot be elected safely`,
  cannotLead: (who: Value) => `${who} cannot lead`,
  noControlledShutdown: (who: Value) => `${who} cannot complete a controlled shutdown`,
  nobodyElected: 'no other leader can be elected',
  nothingAppended: 'no record can be written',
  noResponse: 'no response reaches the producer',
  nothingReaches: (broker: Value) => `no record reaches broker ${broker}`,
  watermarkStays: 'the high watermark cannot advance',
  writeWaits: 'the write is still waiting',
  writesRejected: 'acks=all writes are rejected',
  actsAsNoLeader: 'it does not act as a leader',
  nothingToCompare: (broker: Value) => `broker ${broker} has no leader to compare its log with`,
  divergenceUnknown: (who: Value) => `${who} cannot find out that its log diverges`,
  // What would change it.
  letClockRun: 'let the clock run',
  restart: (broker: Value) => `restart broker ${broker}`,
  restartAll: (brokers: Value) => `restart ${brokers}`,
  resume: (broker: Value) => `resume broker ${broker}`,
  restoreLinks: (node: Value) => `restore ${node}’s connections`,
  reconnectZone: (zone: Value) =>
    `reconnect zone ${zoneName(zone)} in the menu of one of its brokers`,
  restoreQuorum: 'bring a majority of its voters back',
  restartController: 'restart the controller',
  resumeController: 'resume the controller',
  deliverMessage: 'deliver that message',
  deliverFetch: (broker: Value) => `deliver broker ${broker}’s fetch`,
  awaitRejoin: (broker: Value) => `wait for broker ${broker} to rejoin the ISR`,
  awaitElection: 'wait for the controller to elect another leader',
  awaitUnfencing: 'wait for the controller to unfence it',
  awaitFetch: (broker: Value) => `wait for broker ${broker} to fetch`,
  awaitCatchUp: 'wait for it to catch up',
  awaitFetchTimeout: (time: Value) => `wait ${time} for that fetch to time out`,
  awaitOrRemoveDelay: 'wait, or remove the delay',
  awaitRequestTimeout: 'wait for a response, or for request.timeout.ms to pass',
  awaitFailure: 'wait for the request to fail',
  thenLastKnown: (remedy: Value, broker: Value) =>
    `${remedy}, but since a crash can lose unflushed records, the controller then falls back on the last known leader, broker ${broker}, which is not guaranteed to be safe`,
  orUnclean: (remedy: Value) => `${remedy}, or risk losing records in an unclean election`,
  stopBroker: (broker: Value) => `crash or shut down broker ${broker}`,
  shutDown: (broker: Value) => `shut down broker ${broker} cleanly`,
  electPreferred: 'open the controller’s menu, and elect the preferred leader',
  reassign: (broker: Value) => `reassign a replica to broker ${broker}`,
  lowerMinIsr: 'lower min.insync.replicas',
  keepLeader: 'leave the leader alone, and act on the follower',
  keepIsolated: (broker: Value) => `isolate broker ${broker}, and keep it isolated`,
  keepFollowers: 'leave the other brokers in the ISR',
  writeWhileIsolated: (broker: Value) =>
    `isolate broker ${broker}, and produce to it before you restore its connections`,
  stopLeaderFirst:
    'crash or shut down the leader with your first action, so that the producer cannot reach it',
  stopOnlyLeader: 'stop only the leader, so that another broker can take over',
  blockFetches: (broker: Value) =>
    `disconnect broker ${broker} from the leader only, so that its heartbeats continue`,
  silence: (broker: Value) => `pause or isolate broker ${broker}, so that its heartbeats stop`,
  pauseThenProduce: (broker: Value) =>
    `stop broker ${broker} from fetching, for example with a pause, and then produce`,
  stopFollowerThenProduce:
    'stop a follower from fetching, for example with a pause, and then produce with acks=all',
  produceOne: 'produce one',
  produceOneTo: (partition: Value) => `open ${partition}, and produce one there`,
  produceRecord: 'produce another record',
  produceMore: (count: Value) => `produce ${count} more ${count === 1 ? 'record' : 'records'}`,
  produceWithoutWaiting: (count: Value) =>
    `produce ${count} more ${count === 1 ? 'record' : 'records'} with acks=1, since acks=all is being rejected`,
  produceWithAll: 'produce a record with acks=all',
  produceDirectly: (broker: Value) =>
    `open broker ${broker}’s menu and produce to it with acks=1, since the producer now writes to the new leader`,
  produceDirectlyWithAll: (broker: Value) =>
    `open broker ${broker}’s menu, and produce to it with acks=all`,
  isolate: (broker: Value) => `isolate broker ${broker}, so that it is replaced without knowing it`,
  isolateFromFollowers: (broker: Value) => `isolate broker ${broker} from its followers too`,
  disconnectFromController: (broker: Value) => `disconnect broker ${broker} from the controller`,
  disconnectThenResume: (broker: Value) =>
    `disconnect broker ${broker} from the controller, and only then resume it`,
});
