/**
 * Turns a run into captioned steps, for the editor and for what-ifs.
 *
 * 1. Candidates are the faults and all that matters more, the first failure after each of the user's actions, and the
 *    main event of an action that led to nothing so important.
 * 2. Those of one command and one instant become one step. So do those of one kind in quick succession, as when a broker
 *    rejoins the ISRs of several partitions.
 * 3. If there are too many, the last stays, then the user's faults and repairs with the first event of each kind.
 */
import type { Command } from '#core/command';
import type { Frame } from '#engine/frame';
import type { FrameIndex, Ms, StepNumber } from '#core/ids';
import { IMPORTANCE, mostImportant } from '#engine/importance';
import { nameOfMark, type Mark } from '#engine/mark';
import type { Stretch } from '#engine/stretch';
import type { TrackHandle } from '#engine/track-handle';
import { capitalized, roundedDuration } from '#i18n/words';
import { isWait } from '#lessons/edit';
import { LESSON_TEXT_MAX } from '#lessons/lesson-limits';
import { commandLabel, commandName } from '#models/index';
import { DebriefCase } from '../debrief/debrief-case';
import { startMsOf } from '../frames/frame-answer';
import { headlineOf } from '../frames/headline';
import { ownLessons as t } from '../messages/own-lessons';

/** Longer names rarely find room on the timeline. */
const NAME_LENGTH_MAX = 28;

/** Events that follow each other this quickly can share a step. */
const SUCCESSION_MS = 1_000;

interface Part {
  /** The commands up to this one have their steps already. */
  readonly after: StepNumber;
  readonly most: number;
  /** Set where the commands only probe the cluster, so that neither they nor their repeated effects get steps. */
  readonly isProbed?: boolean;
  /** Frames that the run is shown for, however little their events matter. */
  readonly needed?: readonly FrameIndex[];
  /** Limits the other candidates. */
  readonly isRelevant?: (frame: FrameIndex) => boolean;
}

/** The stretches that deserve a step, in order. */
export function momentsOf(
  track: TrackHandle,
  { after, most, isProbed = false, needed = [], isRelevant = () => true }: Part,
): readonly Stretch[] {
  const candidates = candidatesAfter(track, after).filter(
    (frame) => !isProbed || (track.rows.importances[frame] ?? 0) >= IMPORTANCE.fault,
  );
  const frames = [...new Set([...candidates.filter(isRelevant), ...needed])].sort(
    (one, other) => one - other,
  );
  const { importances, marks, subjects } = track.rows;
  const all = joined(track, frames);
  const kinds = all.map((moment) => {
    const main = mostImportant(importances, moment) ?? moment.from;
    return [marks[main], subjects[main]].join();
  });
  return chosen(
    track,
    all.filter((_, at) => !isProbed || kinds.indexOf(kinds[at] ?? '') === at),
    most,
    needed,
  );
}

function isAction({ commands }: TrackHandle, step: StepNumber): boolean {
  const command = commands[step - 1];
  return command !== undefined && !isWait(command);
}

function candidatesAfter(track: TrackHandle, narrated: StepNumber): readonly FrameIndex[] {
  const { importances } = track.rows;
  const starts = track.stepStarts.filter(
    (_, step) => step === narrated + 1 || (step > narrated && isAction(track, step)),
  );
  return starts.flatMap((from, index) => {
    const to = starts[index + 1] ?? track.frameCount;
    const own = importances.slice(from, to);
    const failure = own.indexOf(IMPORTANCE.failure);
    const notable = own.flatMap((importance, at) =>
      importance >= IMPORTANCE.fault || at === failure ? from + at : [],
    );
    if (notable.length > 0) return notable;
    if (!isAction(track, track.stepOf(from))) return starts.length === 1 ? to - 1 : [];
    // Of equals, the first is the action's own, and later ones are the clients' traffic.
    const main = importances[mostImportant(importances, { from, to }) ?? from];
    return from + own.indexOf(main ?? IMPORTANCE.idle);
  });
}

function joined(track: TrackHandle, frames: readonly FrameIndex[]): readonly Stretch[] {
  const { nowMs, marks } = track.rows;
  const moments: { from: FrameIndex; to: FrameIndex }[] = [];
  const continues = ({ from, to }: Stretch, frame: FrameIndex): boolean =>
    track.stepOf(from) === track.stepOf(frame) &&
    (nowMs[frame] === nowMs[to - 1] ||
      (marks[frame] === marks[from] && (nowMs[frame] ?? 0) - (nowMs[from] ?? 0) <= SUCCESSION_MS));
  for (const frame of frames) {
    const last = moments.at(-1);
    if (last !== undefined && continues(last, frame)) last.to = frame + 1;
    else moments.push({ from: frame, to: frame + 1 });
  }
  return moments;
}

function chosen(
  track: TrackHandle,
  moments: readonly Stretch[],
  most: number,
  needed: readonly FrameIndex[],
): readonly Stretch[] {
  const { importances, marks } = track.rows;
  const seen = new Map<Mark | undefined, number>();
  const ranked = moments.map((moment) => {
    const main = mostImportant(importances, moment) ?? moment.from;
    const importance = importances[main] ?? IMPORTANCE.idle;
    const repeats = seen.get(marks[main]) ?? 0;
    seen.set(marks[main], repeats + 1);
    const isCause = importance >= IMPORTANCE.fault && isAction(track, track.stepOf(main));
    const stays =
      moment === moments.at(-1) || needed.some((at) => at >= moment.from && at < moment.to);
    return { moment, importance, rank: stays ? -1 : isCause ? 0 : repeats };
  });
  return ranked
    .sort((one, other) => one.rank - other.rank || other.importance - one.importance)
    .slice(0, most)
    .map(({ moment }) => moment)
    .sort((one, other) => one.from - other.from);
}

/** A first caption and name for the step that ends a stretch. Both tell the same event. A time counts from `sinceMs`. */
export function wordsFor(
  track: TrackHandle,
  stretch: Stretch,
  sinceMs: Ms = startMsOf(track),
): { readonly name: string; readonly text: string } {
  const { text, frame } = headlineOf(track, stretch);
  const ms = (track.rows.nowMs[stretch.to - 1] ?? 0) - sinceMs;
  const name = (frame && nameOf(track, frame)) ?? t().timeName(roundedDuration(ms));
  // One loss can be several events, and the picture shows their sum.
  const query = { of: { kind: 'lost' }, upTo: stretch.to - 1, partition: null } as const;
  const loss =
    frame && track.rows.marks[frame.index] === 'lost'
      ? new DebriefCase(track, query).debrief()
      : null;
  return { name, text: (loss?.headline ?? text).slice(0, LESSON_TEXT_MAX) };
}

function nameOf(track: TrackHandle, { index, step, event }: Frame): string | null {
  const command = track.commands[step - 1];
  const ofCommand = command === undefined || isWait(command) ? null : nameOfCommand(command);
  // One mark covers a crash, a halt and a lost disk.
  if (event.type === 'NodeChanged') {
    if (event.isHalt === true) return t().haltName;
    if (event.change === 'crashed') return nameOfMark('crashed');
    return ofCommand ?? (event.change === 'stopped' ? t().stoppedName : null);
  }
  if (command?.type === 'reconnect' && track.rows.marks[index] === 'link')
    return t().reconnectedName;
  if (event.type === 'RecordMisplaced') return t().misplacedName;
  if (event.type === 'RecordFailed') return t().sendFailedName;
  if (event.type === 'PollFailed') return t().pollFailedName;
  const mark = track.rows.marks[index] ?? 'clock';
  if (mark === 'rejected') return t().rejectedName;
  const common: Partial<Record<Mark, string>> = {
    acknowledged: t().acknowledgedName,
    configured: t().configuredName,
    unknown: t().unknownName,
  };
  return nameOfMark(mark) ?? ofCommand ?? common[mark] ?? null;
}

function nameOfCommand(command: Command): string {
  const label = commandLabel(command);
  return label.length <= NAME_LENGTH_MAX ? label : capitalized(commandName(command.type));
}
