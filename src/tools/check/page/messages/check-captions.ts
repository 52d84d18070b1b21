import { messages, type Value } from '#i18n/messages';
import { zoneName } from '#i18n/zone-name';

/** The captions of a run that the configuration check has found. A `Step` is the short name on the timeline. */
export const checkCaptions = messages('check-captions', {
  runTitle: (failure: Value, settings: Value) => `${failure} (${settings})`,
  settingsAre: (settings: Value) => `The settings are ${settings}.`,
  startStep: 'Start',
  startWithLoss: 'This is the shortest run found that loses an acknowledged record.',
  startWithoutLoss: 'This run is the worst case that was found for writes.',
  writeStep: (value: Value) => `Send ${value}`,
  write: (value: Value) => `The producer sends ${value}.`,
  appendStep: (value: Value) => `${value} appended`,
  leaderAppends: (broker: Value, value: Value) =>
    `The leader, broker ${broker}, appends ${value} to its log.`,
  appendDetail: 'No follower has fetched the record yet.',
  deposedAppends: (broker: Value, value: Value) =>
    `Broker ${broker} still believes that it leads, and appends ${value}.`,
  deposedDetail:
    'The controller has already taken the leadership away, but that metadata update has not reached the broker.',
  cleanRestartStep: (broker: Value) => `Broker ${broker} restarted`,
  cleanRestart: (broker: Value) =>
    `Broker ${broker} shuts down cleanly, restarts and rejoins the ISR.`,
  leadershipMoved: (broker: Value) => `The leadership has moved to broker ${broker}.`,
  shutdownStep: (broker: Value) => `Broker ${broker} shuts down`,
  shutdown: (broker: Value) => `Broker ${broker} begins a controlled shutdown.`,
  shutdownOfLeader:
    'It is the leader, so it asks the controller to move the leadership before it stops.',
  shutdownOfFollower:
    'It tells the controller before it stops, so nobody has to wait for a timeout.',
  crashStep: (broker: Value) => `Broker ${broker} crashes`,
  leaderCrashes: (broker: Value) => `The leader, broker ${broker}, crashes.`,
  brokerCrashes: (broker: Value) => `Broker ${broker} crashes.`,
  crashDetail: 'Its disk survives. The controller notices only when the broker’s session expires.',
  diskLossStep: (broker: Value) => `Broker ${broker} loses its disk`,
  leaderLosesDisk: (broker: Value) => `The leader, broker ${broker}, crashes and loses its disk.`,
  brokerLosesDisk: (broker: Value) => `Broker ${broker} crashes and loses its disk.`,
  diskLossDetail: 'It will return with an empty log.',
  isolateStep: 'Leader isolated',
  isolate: (broker: Value) =>
    `Broker ${broker} is disconnected from the other brokers and the controller.`,
  isolateDetail: 'The producer still reaches it, and it still thinks that it leads.',
  lagStep: (brokers: Value) => `Broker ${brokers} lags`,
  lag: (brokers: Value) => `Replication to ${brokers} stops.`,
  lagDetail: 'Fetch requests no longer get through, but heartbeats to the controller do.',
  zoneDownStep: (zone: Value) => `Zone ${zoneName(zone)} down`,
  zoneDown: (zone: Value) => `Zone ${zoneName(zone)} goes down.`,
  zoneDownDetail: (brokers: Value) =>
    `This stops ${brokers} and any controller in the zone. The disks survive.`,
  zoneWithoutBrokers: 'The zone has no broker, only a part of the controller quorum.',
  powerLossStep: 'Power loss',
  powerLoss: 'Every broker loses power.',
  powerLossDetail:
    'Kafka does not flush each record, so whatever was only in the page cache is gone.',
  restartStep: (broker: Value) => `Broker ${broker} restarts`,
  restart: (broker: Value) => `Broker ${broker} starts again.`,
  reconnectStep: 'Network restored',
  reconnect: (brokers: Value) => `The connections of ${brokers} are restored.`,
  zoneUpStep: (zone: Value) => `Zone ${zoneName(zone)} returns`,
  zoneUp: (zone: Value) => `Zone ${zoneName(zone)} comes back.`,
  acknowledgedStep: (value: Value) => `${value} acknowledged`,
  acknowledged: (value: Value, duration: Value) => `${value} is acknowledged after ${duration}.`,
  reportedAsSent: (value: Value) => `The producer reports success for ${value}.`,
  responseUnderWay: (broker: Value) =>
    `The response was already on its way when broker ${broker} went down.`,
  acksNoneDetail: 'With acks=0, it does not wait for any broker.',
  acksLeaderDetail: 'With acks=1, the leader responds without waiting for its followers.',
  acksAllDetail: 'With acks=all, the leader responds once every replica in the ISR has the record.',
  failedStep: (value: Value) => `${value} fails`,
  failed: (value: Value, duration: Value) => `The write of ${value} fails after ${duration}.`,
  failedDetail: 'The application gets an error, so this does not count as a loss.',
  waitingStep: (value: Value) => `${value} is blocked`,
  waiting: (value: Value, duration: Value) =>
    `${value} is still not acknowledged after ${duration}.`,
  waitingDetail: 'Writes are blocked until the failure is repaired.',
  noLeaderStep: 'No leader',
  noLeader: 'The partition has no leader.',
  noLeaderDetail: 'The controller finds no running replica that it may elect.',
  electedStep: (broker: Value) => `Broker ${broker} leads`,
  elected: (broker: Value) => `The controller elects broker ${broker} as the leader.`,
  electedUnclean: (broker: Value) => `Broker ${broker} becomes the leader in an unclean election.`,
  uncleanDetail: 'It may lack acknowledged records, and its log now counts for all replicas.',
  electedLastKnown: (broker: Value) =>
    `The controller falls back to the last known leader, broker ${broker}.`,
  lastKnownDetail:
    'No replica is known to have every record, so this happens even with unclean election off. All replicas now follow this broker’s log.',
  emptyIsrStep: 'ISR empty',
  emptyIsr: 'The ISR is now empty.',
  isrStep: (brokers: Value) => `ISR ${brokers}`,
  isr: (brokers: Value) => `The ISR now consists of ${brokers}.`,
  belowMinIsr: (minIsr: Value) => `That is below min.insync.replicas=${minIsr}.`,
  truncatedStep: (broker: Value) => `Broker ${broker} truncates`,
  truncated: (broker: Value, values: Value) =>
    `Broker ${broker} truncates its log, which removes ${values}.`,
  lostStep: 'Record lost',
  lost: (values: Value, count: number) =>
    `${values} ${count === 1 ? 'was' : 'were'} acknowledged and then lost.`,
  sentAndLost: (values: Value, count: number) =>
    `${values} ${count === 1 ? 'was' : 'were'} counted as written and then lost.`,
  lostDetail:
    'Everything is repaired, but the leader’s log lacks what the application believes it has written.',
  noLossStep: 'Nothing lost',
  noLoss: 'Everything is repaired, and no acknowledged record was lost in this run.',
  noLossDetail: (values: Value) => `The leader’s log has ${values}.`,
  nothingAcknowledged: 'Everything is repaired. No record was acknowledged, so none was lost.',
});
