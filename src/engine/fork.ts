import { isLive, type Command } from '#core/command';
import { firstIndex } from '#core/first-index';
import type { FrameIndex, CommandNumber } from '#core/ids';
import { endClockAt, endLiveAt } from './live';
import { endsFrom, runsClock } from './runs-clock';
import type { TrackHandle } from './track-handle';

/** The place at which a command is given: after `commandNumber` of `track`. */
export interface Fork {
  /** The run itself, or a copy whose last command is cut short. Copy it before giving it a command. */
  readonly track: TrackHandle;
  readonly commandNumber: CommandNumber;
  /** The last frame that a branch from here has in common with the run. */
  readonly frame: FrameIndex;
}

/** Finding a fork replays its command several times, and every preview at one frame asks for the same. */
const newest = new WeakMap<TrackHandle, { shown: FrameIndex; fork: Fork }>();

/**
 * The first place at or after frame `shown` at which a command can be given. While a cluster's clock runs that is when
 * the message or timer of that frame is dealt with; else it is the end of the command. `track` is not changed.
 */
export function forkAt(track: TrackHandle, shown: FrameIndex): Fork {
  const commandNumber = track.commandNumberOf(shown);
  const frame = track.lastFrameOf(commandNumber);
  const isOver = shown === frame || shown >= endsFrom(track);
  const inLiveCommand = isLive(track.commands[commandNumber - 1]);
  if (isOver || !(inLiveCommand || runsClock(track, commandNumber)))
    return { track, commandNumber, frame };
  const known = newest.get(track);
  if (known?.shown === shown) return known.fork;
  const isSplit = track.isSplit(commandNumber);
  const cut = track.upTo(inLiveCommand || isSplit ? commandNumber : commandNumber - 1);
  const { nowMs } = track.rows;
  const ms = (nowMs[shown] ?? 0) - (nowMs[track.lastFrameOf(commandNumber - 1)] ?? 0);
  if (inLiveCommand) endLiveAt(cut, { frame: shown });
  else if (isSplit) endClockAt(cut, shown, { type: 'advanceClock', ms });
  else cut.perform(clockUpTo(cut, shown, ms));
  // Its last frame says where the clock stopped, and is its own.
  const fork = { track: cut, commandNumber, frame: cut.frameCount - 2 };
  newest.set(track, { shown, fork });
  return fork;
}

/** The shortest run of the clock after the end of `before` that makes frame `shown`, which comes `ms` later. */
function clockUpTo(before: TrackHandle, shown: FrameIndex, ms: number): Command {
  const clock = (stopAfter: number): Command => ({ type: 'advanceClock', ms, stopAfter });
  // Frames do not tell how many things happened: routine makes none, and one message may make several.
  const reaches = (count: number): boolean =>
    before.frameCount + before.preview(before.commands.length, clock(count)).length - 1 > shown;
  let enough = 1;
  while (!reaches(enough)) enough *= 2;
  return clock(firstIndex(Math.floor(enough / 2) + 1, enough, reaches));
}
