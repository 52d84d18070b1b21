import { defined } from '#sim/core/testing/defined';
import { openTrackOf, type TrackHandle } from '#sim/engine/track-handle';
import { commandNumberOfLabel } from '#documents/lessons/check';
import type { Scenario } from '#documents/lessons/scenario';
import { kafka } from '#sim/models/kafka/model';

const starts = new Map<string, TrackHandle>();

/** A lesson's run up to the start of its challenge. Other tests read the same track, so continue only a copy. */
export function startOf(lesson: Scenario): TrackHandle {
  const key = `${lesson.id} ${lesson.contentVersion}`;
  const known = starts.get(key);
  if (known !== undefined) return known;
  const { from } = defined(lesson.conclusion?.challenge);
  const track = openTrackOf(kafka, lesson.config);
  const steps = from === undefined ? undefined : commandNumberOfLabel(lesson)(from);
  for (const { command } of lesson.steps.slice(0, steps)) track.perform(command);
  starts.set(key, track);
  return track;
}
