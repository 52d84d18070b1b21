import type { Command } from '#core/command';
import type { ClusterConfig } from '#core/config';
import { usesClusterFields } from '#lessons/cluster-fields';
import { usesEndingFields } from '#lessons/ending';
import type { Scenario } from '#lessons/scenario';

type Version = 1 | 2 | 3 | 4;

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

/**
 * The oldest version of a run file, a lesson file or a stored run that can hold this run, so that older releases open
 * it if they can replay it. Version 2 added several partitions, log directories, follower reads and throttles.
 * Version 3 added outages that hold messages, and version 4 ordered connections.
 */
export function runVersionOf(config: ClusterConfig, commands: readonly Command[]): Version {
  if (namesConnectionOrder(config)) return 4;
  if (commands.some((command) => 'holds' in command)) return 3;
  const { producers = [], consumers = [] } = 'clients' in config ? config.clients : {};
  const isNewer =
    ('kafka' in config && NEWER_SETTINGS.some((name) => name in (config.kafka ?? {}))) ||
    commands.some(({ type }) => NEWER_COMMANDS.includes(type)) ||
    [producers, consumers, commands].some((list) => list.some(hasNewerField));
  return isNewer ? 2 : 1;
}

export function lessonVersionOf(lesson: Scenario): Version {
  if ([lesson.config, lesson.tryIt?.config].some(namesConnectionOrder)) return 4;
  if (lesson.tryIt !== undefined || usesEndingFields(lesson)) return 3;
  const { config, steps } = lesson;
  const version = runVersionOf(
    config,
    steps.map(({ command }) => command),
  );
  return version === 1 && usesClusterFields(lesson) ? 2 : version;
}

function namesConnectionOrder(config: ClusterConfig | undefined): boolean {
  return config !== undefined && 'kafka' in config && 'orderedConnections' in (config.kafka ?? {});
}

function hasNewerField(fields: object): boolean {
  const settings = 'config' in fields ? fields.config : null;
  return (
    NEWER_FIELDS.some((field) => field in fields) ||
    (typeof settings === 'object' && settings !== null && 'client.rack' in settings)
  );
}
