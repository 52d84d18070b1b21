/** A command that is given on the stage is written with a wait for what comes of it. */
import { minBy } from 'es-toolkit';
import { isWait, type Command } from '#core/command';
import type { FrameIndex } from '#core/ids';
import { RUN_LIMIT_MS } from '#core/limits';
import type { TrackHandle } from '#engine/track-handle';
import { writeCommand } from '#files/markdown/commands';
import type { AwaitedKind } from '#models/kafka/commands/awaited-events';

const WRITES: readonly Command['type'][] = ['produce', 'send'];
/** These have no effect that is worth a long wait. */
const QUIET: readonly Command['type'][] = ['read', 'configureProducer', 'configureConsumer'];
const OF_WRITE: readonly AwaitedKind[] = ['acknowledgement', 'rejection'];
/** Of events that come together, the first names the wait. */
const OF_FAULT: readonly AwaitedKind[] = ['election', 'truncation', 'isrShrink', 'isrExpand'];
/** A wait ends at its event, before the news, or a record, has reached the other brokers. */
const FOR_THE_NEWS: Command = { type: 'advanceClock', ms: 100 };
const A_MOMENT: Command = { type: 'advanceClock', ms: 1_000 };

/** The lines for a command that is given after the command which the frame `at` belongs to. */
export function linesOfCommand(
  track: TrackHandle,
  { command, at }: { command: Command; at: FrameIndex },
): readonly string[] {
  if (isWait(command) || !track.rows.capabilities.network) return [writeCommand(command)];
  const after = track.commandNumberOf(Math.min(at, track.frameCount - 1));
  const isWrite = WRITES.includes(command.type);
  const kinds = isWrite ? OF_WRITE : QUIET.includes(command.type) ? [] : OF_FAULT;
  const met = kinds.flatMap((kind) => {
    const wait: Command = { type: 'runUntil', until: { kind }, limitMs: RUN_LIMIT_MS };
    const tried = track.scratchFrom(after);
    tried.perform(command);
    tried.perform(wait);
    const { event } = tried.frame(tried.frameCount - 1);
    return event.type === 'RunEnded' && event.met ? { wait, atMs: tried.end.view.nowMs } : [];
  });
  const wait = minBy(met, ({ atMs }) => atMs)?.wait;
  const waits = wait === undefined ? [A_MOMENT] : [wait, FOR_THE_NEWS];
  return [command, ...waits].map(writeCommand);
}
