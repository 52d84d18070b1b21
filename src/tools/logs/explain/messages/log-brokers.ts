import { messages } from '#i18n/messages';

/** What real logs say about a broker. */
export const logBrokers = messages('log-brokers', {
  fenced: (broker: number) => `The controller fences broker ${broker}.`,
  noHeartbeat:
    'The broker’s session expired, because the controller processed no heartbeat in time.',
  endsShutdown: 'This is the last step of its controlled shutdown.',
  fencingRule: 'A fenced broker cannot be elected or join an ISR.',
  sessionLost: (broker: number) => `Broker ${broker} disappears from ZooKeeper.`,
  registrationGone: 'Its ZooKeeper session ended, so the controller treats the broker as down.',
  causeCrashed: (broker: number) => `Broker ${broker} crashed or was stopped.`,
  causePaused: (broker: number) =>
    `Broker ${broker} was paused, for example by garbage collection.`,
  causeDisconnected: (broker: number) =>
    `Broker ${broker} kept running, but its heartbeats did not get through.`,
  checkOutage: (broker: number) =>
    `The server.log of broker ${broker} ends abruptly after a crash, has a hole after a pause, and shows connection errors after a network fault.`,
  unfenced: (broker: number) => `The controller unfences broker ${broker}.`,
  backIsNotInSync: 'The broker is back, which does not mean that it is in sync.',
  controlledShutdown: (broker: number) => `Broker ${broker} begins a controlled shutdown.`,
  shutdownRule:
    'This is a planned stop. The controller first hands the broker’s leaderships to other in-sync replicas, if there are any.',
  stopped: (broker: number) => `Broker ${broker} completes its shutdown.`,
  registered: (broker: number) => `Broker ${broker} starts.`,
  restarted: (broker: number) => `Broker ${broker} starts again.`,
  startRule: 'A broker that has left the ISR must catch up with the leader before it can rejoin.',

  wasFenced: (broker: number) => `Broker ${broker} was fenced.`,
  lostSession: (broker: number) => `Broker ${broker} lost its ZooKeeper session.`,
  wasShuttingDown: (broker: number) => `Broker ${broker} was shut down on purpose.`,
  listedOffline: (broker: number) => `The replica on broker ${broker} is listed as offline.`,
  logDirFailed: (broker: number) => `A log directory of broker ${broker} fails.`,
  hadLogDirFailure: (broker: number) => `A log directory of broker ${broker} failed.`,
  logDirRule:
    'An I/O error, such as missing permissions or a full disk, takes every replica in that directory offline.',
  stoppedByDisk: (broker: number) => `Broker ${broker} shuts down after its log directory failed.`,
  inferredRemoval: (broker: number) =>
    `Broker ${broker} is out of the ISR now, which is inferred from its outage.`,
  inferredOffline: (broker: number) =>
    `Without broker ${broker}, the partition has no leader. This is inferred, because a broker that is down logs nothing.`,
  inferredMaybeOffline: (broker: number) =>
    `Broker ${broker} was the last known member of the ISR, and no line shows who leads now.`,
});
