import type { Command } from '#core/command';
import type { ClusterConfig } from '#core/config';
import { settingsOf } from '#models/kafka/defaults';

export type Version = 1 | 2 | 3 | 4 | 5 | 6;

/** The fields of commands and of clients that version 2 added. */
const NEWER_FIELDS = ['topic', 'partition', 'key', 'keys', 'throttle'];

const NEWER_SETTINGS = [
  'topics',
  'leaderImbalanceCheckIntervalMs',
  'logDirs',
  'secondLogDir',
  'rackAwareReplicaSelector',
];

const NEWER_COMMANDS: readonly Command['type'][] = [
  'failLogDir',
  'fillLogDir',
  'slowLogDir',
  'repairLogDir',
  'failFetcherPartition',
  'verifyReassignment',
];

/** The conditions of `runUntil` that versions 1 to 4 have. */
const OLDER_CONDITIONS = ['time', 'isrChange', 'leaderChange', 'highWatermark', 'settled'];

/**
 * The oldest version of a run file, a lesson file or a stored run that can hold this run, so that older releases open
 * it if they can replay it. Version 2 added several partitions, log directories, follower reads and throttles.
 * Version 3 added outages that hold messages, version 4 ordered connections, version 5 more conditions of `runUntil`,
 * and version 6 the Kafka version and two corrections.
 */
export function runVersionOf(config: ClusterConfig, commands: readonly Command[]): Version {
  if (needsVersion6(config)) return 6;
  if (commands.some(hasNewerCondition)) return 5;
  if (namesConnectionOrder(config)) return 4;
  if (commands.some((command) => 'holds' in command)) return 3;
  const { producers = [], consumers = [] } = 'clients' in config ? config.clients : {};
  const isNewer =
    ('kafka' in config && NEWER_SETTINGS.some((name) => name in (config.kafka ?? {}))) ||
    commands.some(({ type }) => NEWER_COMMANDS.includes(type)) ||
    [producers, consumers, commands].some((list) => list.some(hasNewerField));
  return isNewer ? 2 : 1;
}

export function hasNewerCondition(command: Command): boolean {
  return command.type === 'runUntil' && !OLDER_CONDITIONS.includes(command.until.kind);
}

export function needsVersion6(config: ClusterConfig | undefined): boolean {
  if (config === undefined) return false;
  const { version, exactLogStart, behaviour } = settingsOf(config);
  return (version ?? exactLogStart ?? behaviour.fencingEndsSession) !== undefined;
}

export function namesConnectionOrder(config: ClusterConfig | undefined): boolean {
  return config !== undefined && 'kafka' in config && 'orderedConnections' in (config.kafka ?? {});
}

function hasNewerField(fields: object): boolean {
  const settings = 'config' in fields ? fields.config : null;
  return (
    NEWER_FIELDS.some((field) => field in fields) ||
    (typeof settings === 'object' && settings !== null && 'client.rack' in settings)
  );
}
