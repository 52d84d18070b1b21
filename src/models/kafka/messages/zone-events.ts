import { messages, type Value } from '#i18n/messages';
import { zoneName } from '#i18n/zone-name';

/** Captions about zones and the controller quorum. */
export const zoneEvents = messages('zone-events', {
  members: (brokerCount: number, brokers: Value, voters: number) =>
    [
      ...(brokerCount === 0 ? [] : [`${brokerCount === 1 ? 'broker' : 'brokers'} ${brokers}`]),
      ...(voters === 0 ? [] : [`${voters} controller ${voters === 1 ? 'voter' : 'voters'}`]),
    ].join(' and '),
  failed: (zone: Value, members: Value) =>
    `Zone ${zoneName(zone)} fails. It takes down ${members}.`,
  restored: (zone: Value, members: Value) =>
    `Zone ${zoneName(zone)} is restored. It starts ${members}.`,
  partitioned: (zone: Value, members: Value) =>
    `A network partition separates zone ${zoneName(zone)} from the other zones. The zone holds ${members}, and clients can still reach it.`,
  healed: (zone: Value, members: Value) =>
    `Zone ${zoneName(zone)} is reconnected, with ${members}.`,
  voterCrashes: (voter: Value) => `Controller voter ${voter} crashes.`,
  voterStarts: (voter: Value) => `Controller voter ${voter} starts.`,
  quorumLost: (connected: number, voters: Value, majority: Value) =>
    `The controller loses its quorum. It has ${connected} of ${voters} voters and needs ${majority}, so no leader can be elected and the ISR cannot change.`,
  quorumRegained: (connected: Value, voters: Value) =>
    `The controller has a quorum again, with ${connected} of ${voters} voters. Every unfenced broker gets a new session, even one that is down.`,
  allVotersConnected: (voters: Value) => `The controller has all ${voters} of its voters again.`,
  quorumHolds: (connected: Value, voters: Value, majority: Value) =>
    `The controller has ${connected} of ${voters} voters. It needs ${majority}, so the quorum holds.`,
  stillNoQuorum: (connected: Value, voters: Value, majority: Value) =>
    `The controller still has no quorum. It has ${connected} of ${voters} voters and needs ${majority}.`,
  partitionRemains:
    'Links that cross a zone partition stay disconnected until that zone is reconnected.',
});
