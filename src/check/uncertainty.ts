import type { RowId } from './result';
import type { Alternatives, CheckSettings, SettingName } from './settings';

const SERVER = '--bootstrap-server HOST:9092';
const TOPIC_CONFIG = `kafka-configs.sh ${SERVER} --describe --all --entity-type topics --entity-name TOPIC`;

/** The command that shows the value in force. The settings that decide most verdicts come first. */
export const SETTLING_COMMANDS: Readonly<Record<SettingName, string>> = {
  acks: 'grep -ri "acks" APPLICATION_LOG_OR_SOURCE',
  replicas: `kafka-topics.sh ${SERVER} --describe --topic TOPIC`,
  minIsr: TOPIC_CONFIG,
  unclean: TOPIC_CONFIG,
  kafka: 'grep "Kafka version" server.log',
  elr: `kafka-features.sh ${SERVER} describe | grep eligible`,
  zones: `kafka-broker-api-versions.sh ${SERVER} | grep rack`,
  controllers: 'grep process.roles server.log',
  idempotence: 'grep -ri "idempoten" APPLICATION_LOG_OR_SOURCE',
};

/** The uncertain settings, in the order in which to ask about them. */
export function uncertainNames(alternatives: Alternatives): readonly SettingName[] {
  return (Object.keys(SETTLING_COMMANDS) as SettingName[]).filter(
    (name) => alternatives[name] !== undefined,
  );
}

const DISKS_SURVIVE: readonly RowId[] = [
  'rolling-restart',
  'one-crash',
  'two-crashes',
  'one-zone',
  'lag-then-crashes',
];

/** Whether the row assumes that disks survive, although the storage is not persistent. */
export function lacksDisks(id: RowId, { isEphemeral }: Alternatives): boolean {
  return isEphemeral === true && DISKS_SURVIVE.includes(id);
}

/** The values under which a row that depends on `change` loses records, and those under which it does not. */
export function sidesOf(
  settings: CheckSettings,
  change: Partial<CheckSettings>,
  hasLoss: boolean,
): Record<'losing' | 'other', Partial<CheckSettings>> {
  const assumed = Object.fromEntries(Object.entries(settings).filter(([name]) => name in change));
  return hasLoss ? { losing: assumed, other: change } : { losing: change, other: assumed };
}
