/**
 * The moments at which the essay's talk may stop. Released links name the talk's steps and frames, so this choice is fixed, and
 * does not follow the run's story.
 */
import { MORNING } from '#content/essay/bad-days';
import { isWait } from '#core/command';
import type { FrameIndex } from '#core/ids';
import { IMPORTANCE, mostImportant } from '#engine/importance';
import type { Mark } from '#engine/mark';
import type { Stretch } from '#engine/stretch';
import type { TrackHandle } from '#engine/track-handle';

/** Events of one kind that follow each other this quickly are merged into one moment. */
const SUCCESSION_MS = 1_000;

/** A day's moments, the most important first: the last and the `needed` ones, then the faults and the first event of each kind. */
export function rankedMoments(track: TrackHandle, needed: readonly FrameIndex[]): Stretch[] {
  const { importances, marks } = track.rows;
  const frames = [...new Set([...candidatesIn(track), ...needed])].sort((a, b) => a - b);
  const moments = joined(track, frames);
  const seen = new Map<Mark | undefined, number>();
  const ranked = moments.map((moment) => {
    const main = mostImportant(importances, moment) ?? moment.from;
    const importance = importances[main] ?? IMPORTANCE.idle;
    const repeats = seen.get(marks[main]) ?? 0;
    seen.set(marks[main], repeats + 1);
    const isCause =
      importance >= IMPORTANCE.fault && !isWait(track.commands[track.commandNumberOf(main) - 1]);
    const stays =
      moment === moments.at(-1) || needed.some((at) => at >= moment.from && at < moment.to);
    return { moment, importance, rank: stays ? -1 : isCause ? 0 : repeats };
  });
  return ranked
    .sort((one, other) => one.rank - other.rank || other.importance - one.importance)
    .map(({ moment }) => moment);
}

/**
 * The frames that may become moments. After each action, they are the events at least as important as a fault and the first
 * failure, or else the most important event.
 */
function candidatesIn({ rows, commands, commandStarts }: TrackHandle): readonly FrameIndex[] {
  const starts = commandStarts.filter((_, at) => at > MORNING.length && !isWait(commands[at - 1]));
  return starts.flatMap((from, index) => {
    const own = rows.importances.slice(from, starts[index + 1]);
    const failure = own.indexOf(IMPORTANCE.failure);
    const notable = own.flatMap((importance, at) =>
      importance >= IMPORTANCE.fault || at === failure ? from + at : [],
    );
    const most = Math.max(...own);
    return notable.length > 0 ? notable : from + own.findIndex((each) => each >= most);
  });
}

function joined(track: TrackHandle, frames: readonly FrameIndex[]): readonly Stretch[] {
  const { nowMs, marks } = track.rows;
  const moments: { from: FrameIndex; to: FrameIndex }[] = [];
  const continues = ({ from, to }: Stretch, frame: FrameIndex): boolean =>
    track.commandNumberOf(from) === track.commandNumberOf(frame) &&
    (nowMs[frame] === nowMs[to - 1] ||
      (marks[frame] === marks[from] && (nowMs[frame] ?? 0) - (nowMs[from] ?? 0) <= SUCCESSION_MS));
  for (const frame of frames) {
    const last = moments.at(-1);
    if (last !== undefined && continues(last, frame)) last.to = frame + 1;
    else moments.push({ from: frame, to: frame + 1 });
  }
  return moments;
}
