import { describeTopicConfigs, describeTopics, has, viaBroker } from '#base/input/kafka-tools';
import { isKnownVersion, nearestVersion } from '#sim/models/kafka/versions';
import t from '#texts/check-questions';
import checks from '#texts/config-checks';
import type { Dependence, RowId, RowResult } from './result';
import {
  rejectsEveryWrite,
  type Alternatives,
  type CheckSettings,
  type SettingName,
} from './settings';

const topicConfig = (key: string) => (kafka: string) => {
  const command = describeTopicConfigs(kafka, '--entity-name TOPIC');
  return has(kafka, 'topicConfigsWithBroker') ? command : `${command}; grep ${key} server.log`;
};

/** The command that shows the value in force, in a Kafka version. The settings that decide most verdicts come first. */
export const SETTLING_COMMANDS: Readonly<Record<SettingName, (kafka: string) => string>> = {
  acks: () => 'grep -ri "acks" APPLICATION_LOG_OR_SOURCE',
  replicas: (kafka) => describeTopics(kafka, '--topic TOPIC'),
  minIsr: topicConfig('min.insync.replicas'),
  unclean: topicConfig('unclean.leader.election.enable'),
  kafka: () => 'grep "Kafka version" server.log',
  mode: () => 'grep -E "(process.roles|zookeeper.connect) =" server.log',
  elr: () => `${viaBroker('features', 'describe')} | grep eligible`,
  zones: (kafka) =>
    has(kafka, 'brokerApiVersions')
      ? `${viaBroker('broker-api-versions')} | grep rack`
      : 'grep broker.rack server.log',
  controllers: () => 'grep process.roles server.log',
  voters: () => 'grep controller.quorum server.log',
  idempotence: () => 'grep -ri "idempoten" APPLICATION_LOG_OR_SOURCE',
};

/** Why a setting from a URL or an option is uncertain. */
export function reasonWithoutText({ kafka }: CheckSettings, name: SettingName): string {
  const isUnknown = name === 'kafka' && !isKnownVersion(kafka);
  return isUnknown ? checks().unknownVersion(kafka, nearestVersion(kafka)) : t().notShown;
}

/** The uncertain settings, in the order in which to ask about them. */
export function uncertainNames(alternatives: Alternatives): readonly SettingName[] {
  return (Object.keys(SETTLING_COMMANDS) as SettingName[]).filter(
    (name) => alternatives[name] !== undefined,
  );
}

/**
 * The uncertain settings that are worth a question, given the rows that have been searched. A row names the fewest settings
 * that turn it, so each of them matters. Others that matter come up in the search that follows an answer.
 */
export function decidingNames(
  settings: CheckSettings,
  alternatives: Alternatives,
  rows: readonly { result: Pick<RowResult, 'verdict'> | null; dependence: Dependence | null }[],
): readonly SettingName[] {
  const mayTurnRow = (name: SettingName) =>
    rows.some(({ result, dependence }) =>
      dependence?.kind === 'depends'
        ? name in dependence.change
        : dependence?.kind === 'unknownVersion'
          ? name === 'kafka'
          : dependence?.kind === 'unfinished' || result?.verdict === 'unfinished',
    );
  // The search leaves out clusters that accept no write.
  const decidesWrites = (name: SettingName) =>
    alternatives[name]?.some(
      (value) => rejectsEveryWrite({ ...settings, [name]: value }) !== rejectsEveryWrite(settings),
    ) === true;
  return uncertainNames(alternatives).filter((name) => mayTurnRow(name) || decidesWrites(name));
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
