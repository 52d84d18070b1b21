import type { Command } from '#sim/core/command';
import { splitPartitionName } from '#sim/core/partition-name';
import type { Target } from '../../common/target';
import { definitionOf } from '../commands';
import { isAboutPartition } from '../commands/awaited-events';

/** The timers that can be set and that a broker has for each partition. */
const PARTITION_TIMERS: ReadonlySet<string> = new Set(['fetch', 'longPoll']);

/**
 * The command for a partition such as `orders-2`, or for its topic where the command concerns a topic. A command that
 * concerns neither stays as it is, and so does what a command names itself.
 */
export function aimedAt<Aimed extends Command>(command: Aimed, partitionName: string): Aimed {
  const target = splitPartitionName(partitionName);
  if (target === null) return command;
  if (definitionOf(command)?.scope === 'topic') return { topic: target.topic, ...command };
  const { topic = target.topic, key }: Target & Pick<Command, 'type'> = command;
  if (!concernsPartition(command) || topic !== target.topic) return command;
  return { ...(key === undefined ? target : { topic }), ...command };
}

function concernsPartition(command: Command): boolean {
  if (command.type === 'runUntil') return isAboutPartition(command.until.kind);
  if (command.type === 'setTimer') return PARTITION_TIMERS.has(command.timer);
  return definitionOf(command)?.scope !== undefined;
}
