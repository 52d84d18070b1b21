import type { Command } from '../core/command';
import type { ClusterConfig } from '../core/config';
import { usesClusterFields } from '../lessons/cluster-fields';
import type { Scenario } from '../lessons/scenario';

/** The fields of commands and of clients that version 2 added. */
const TARGET_FIELDS = ['topic', 'partition', 'key', 'keys'];

/**
 * The oldest version of a run file, a lesson file or a stored run that can hold this run, so that older releases open
 * it if they can replay it. Version 2 added topics with several partitions.
 */
export function runVersionOf(config: ClusterConfig, commands: readonly Command[]): 1 | 2 {
  const { topics, leaderImbalanceCheckIntervalMs } = 'kafka' in config ? config.kafka : {};
  const { producers = [], consumers = [] } = 'clients' in config ? config.clients : {};
  const isNewer =
    (topics ?? leaderImbalanceCheckIntervalMs) !== undefined ||
    [producers, consumers, commands].some((list) => list.some(hasTarget));
  return isNewer ? 2 : 1;
}

export function lessonVersionOf(lesson: Scenario): 1 | 2 {
  if (usesClusterFields(lesson)) return 2;
  const { config, steps } = lesson;
  return runVersionOf(
    config,
    steps.map(({ command }) => command),
  );
}

function hasTarget(fields: object): boolean {
  return TARGET_FIELDS.some((field) => field in fields);
}
