import { messages, type Value } from '#i18n/messages';
import { zoneName } from '#i18n/zone-name';

/** What Why says about zones and the controller quorum. */
export const zoneWhy = messages('zone-why', {
  noQuorum: (connected: Value, voters: Value, majority: Value) =>
    `The controller has no quorum: it has ${connected} of ${voters} voters and needs ${majority}.`,
  hasQuorum: (connected: Value, voters: Value, majority: Value) =>
    `The controller has ${connected} of ${voters} voters and needs ${majority}.`,
  voter: (voter: Value) => `voter ${voter}`,
  dedicatedVoter: (zone: Value, state: Value) => `dedicated, in zone ${zoneName(zone)}, ${state}`,
  combinedVoter: (broker: Value, state: Value) => `combined with broker ${broker}, ${state}`,
  connected: 'up',
  unreachable: 'up but disconnected',
  paused: 'paused',
  down: 'down',
  zoneIsPartitioned: (zone: Value) =>
    `Zone ${zoneName(zone)} is disconnected from the other zones.`,
  cannotReachController: (broker: Value) =>
    `A zone partition keeps broker ${broker} from reaching the controller.`,
  isrIsFrozen: 'The controller has no quorum, so neither the leader nor the ISR can change.',
  isVoter: (broker: Value) =>
    `Broker ${broker} is also a controller voter. When its process is down, so is that voter.`,
  linkCrossesPartition:
    'This link crosses a zone partition, and stays disconnected until the zone is reconnected.',
});
