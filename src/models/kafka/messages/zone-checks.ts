import { messages, type Value } from '#i18n/messages';
import { zoneName } from '#i18n/zone-name';

/** Why zones or voters are rejected in a configuration, and why a command about them cannot run. */
export const zoneChecks = messages('zone-checks', {
  oneZonePerBroker: (brokers: Value) => `list one zone for each broker, ${brokers} in all`,
  blankZone: 'a zone needs a name',
  noVoter: 'list at least one voter',
  brokerOrZone: (voter: Value) =>
    `give voter ${voter} either a "broker" (combined) or a "zone" (dedicated)`,
  noZones: 'this run has no zones',
  unknownZone: (zone: Value, zones: Value) => `there is no zone ${zone}, only ${zones}`,
  zoneIsDown: (zone: Value) => `zone ${zoneName(zone)} is already down`,
  zoneIsUp: (zone: Value) => `nothing in zone ${zoneName(zone)} is down`,
  alreadyPartitioned: (zone: Value) => `zone ${zoneName(zone)} is already disconnected`,
  notPartitioned: (zone: Value) => `zone ${zoneName(zone)} is not disconnected`,
  unknownVoter: (voter: Value) => `the controller has no voter ${voter}`,
  voterIsCombined: (voter: Value, broker: Value) =>
    `voter ${voter} is combined with broker ${broker}, so crash or start that broker instead`,
  voterIsDown: (voter: Value) => `voter ${voter} is already down`,
  voterIsUp: (voter: Value) => `voter ${voter} is not down`,
  noMajority: (majority: Value) =>
    `the controller needs ${majority} of its voters to be up and connected`,
  selectorNeedsZones: 'the replica selector needs a zone (broker.rack) for each broker',
});
