import type { Command } from '../../core/command';
import type { Frame } from '../../engine/frame';
import { nameOfMark, type Mark } from '../../engine/mark';
import type { Stretch } from '../../engine/stretch';
import type { TrackHandle } from '../../engine/track-handle';
import { capitalized, roundedDuration } from '../../i18n/words';
import { isWait } from '../../lessons/edit';
import { LESSON_TEXT_MAX } from '../../lessons/lesson-limits';
import { commandLabel, commandName } from '../../models';
import { startMsOf } from '../frames/frame-answer';
import { headlineOf } from '../frames/headline';
import { ownLessons as t } from '../messages/own-lessons';

/** Longer names rarely find room on the timeline. */
const NAME_LENGTH_MAX = 28;

/** A first caption and name for the step that ends a stretch. Both tell the same event. */
export function wordsFor(
  track: TrackHandle,
  stretch: Stretch,
): { readonly name: string; readonly text: string } {
  const { text, frame } = headlineOf(track, stretch);
  const ms = (track.rows.nowMs[stretch.to - 1] ?? 0) - startMsOf(track);
  const name = (frame && nameOf(track, frame)) ?? t().timeName(roundedDuration(ms));
  return { name, text: text.slice(0, LESSON_TEXT_MAX) };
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
