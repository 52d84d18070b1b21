import type { Command } from '../core/command';
import type { Ms } from '../core/ids';
import type { TrackHandle } from '../engine/track-handle';
import { checkGrowth, checkSize } from './growth-limits';
import { isPauseDue, pause } from './long-task';
import { worker as t } from './messages/worker';

/** For the estimate of progress, a command costs as much as this much cluster time. */
const COMMAND_COST_MS = 100;

interface Options {
  /** What the progress message says. */
  readonly activity: string;
  /** Names a command in an error. */
  readonly pathOf: (index: number) => string;
  /** For a stored run that is larger than a run may now become. */
  readonly ignoresSize?: boolean;
}

/**
 * Runs commands at the end of a track, with progress and within the limits. Rejects with an InputError or with
 * Cancelled, and then the track ends before the command that was running.
 */
export async function runCommands(
  track: TrackHandle,
  commands: readonly Command[],
  { activity, pathOf, ignoresSize = false }: Options,
): Promise<void> {
  const total = commands.reduce((sum, command) => sum + COMMAND_COST_MS + spanOf(command), 0);
  let done = 0;
  for (const [index, command] of commands.entries()) {
    const path = pathOf(index);
    const spanMs = spanOf(command);
    checkGrowth(track, command, path);
    for (const passedMs of track.performing(command)) {
      if (!ignoresSize) checkSize(track, path);
      if (!isPauseDue()) continue;
      await pause({ activity, share: (done + Math.min(passedMs, spanMs)) / total });
    }
    done += COMMAND_COST_MS + spanMs;
  }
}

/** Runs one command of the user. Rejects like {@link runCommands}, and then the track is unchanged. */
export function runCommand(track: TrackHandle, command: Command): Promise<void> {
  return runCommands(track, [command], { activity: t().runningCommand, pathOf: () => 'command' });
}

/** The most cluster time that a command lets pass. */
function spanOf(command: Command): Ms {
  if (command.type === 'advanceClock') return Math.max(0, command.ms);
  return command.type === 'runUntil' ? Math.max(0, command.limitMs) : 0;
}
