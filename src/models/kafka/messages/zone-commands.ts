import { messages, type Value } from '#i18n/messages';
import { zoneName } from '#i18n/zone-name';

/** The names, descriptions and forms of the zone and voter commands. */
export const zoneCommands = messages('zone-commands', {
  group: 'Zones and controller voters',
  failZoneName: 'Fail a zone',
  failZone: (zone: Value) => `Fail zone ${zoneName(zone)}.`,
  restoreZoneName: 'Restore a zone',
  restoreZone: (zone: Value) => `Restore zone ${zoneName(zone)}.`,
  partitionZoneName: 'Disconnect a zone',
  partitionZone: (zone: Value) => `Disconnect zone ${zoneName(zone)}.`,
  healZoneName: 'Reconnect a zone',
  healZone: (zone: Value) => `Reconnect zone ${zoneName(zone)}.`,
  crashVoterName: 'Crash a voter',
  crashVoter: (voter: Value) => `Crash voter ${voter}.`,
  startVoterName: 'Start a voter',
  startVoter: (voter: Value) => `Start voter ${voter}.`,
  zoneLabel: 'Zone',
  voterLabel: 'Voter',
  noZones: 'This run has no zones. Add them in its configuration.',
  noVoters: 'This run has no dedicated voters. Add them in its configuration.',
});
