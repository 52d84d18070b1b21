import type { CommandNumber } from '#core/ids';
import type { TrackHandle } from '#engine/track-handle';
import { awaitedRecord } from '#lessons/awaited-record';
import { problemsOf } from '#lessons/problems';
import type { Scenario } from '#lessons/scenario';
import { replayOf } from '../lessons/review';
import { framesOfCommand } from '../scenarios/questions';

export function problemsIn(lesson: Scenario, track: TrackHandle) {
  return problemsOf(lesson, replayOf(track));
}

/** The write whose response a question before a command can ask about. */
export function awaitedAt(track: TrackHandle, commandNumber: CommandNumber) {
  const before = track.frame(track.lastFrameOf(commandNumber - 1));
  return awaitedRecord(before, framesOfCommand(track, commandNumber));
}
