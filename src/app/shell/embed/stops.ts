import type { RunCue } from '#cues/cue';

/** The frames that Back and Next go to, in order. A question shares the frame of the step before it, if it has one. */
export function framesOfCues(cues: readonly RunCue[]): readonly number[] {
  const isBareAnswer = (cue: RunCue): boolean =>
    cue.kind === 'step' &&
    cue.answers !== null &&
    !cue.run.steps.some(({ frame }) => frame === cue.frame);
  return [...new Set(cues.filter((cue) => !isBareAnswer(cue)).map(({ frame }) => frame))];
}

/** The number, from 1, of the stop that a position is at or on the way to. Frames after the last stop belong to it. */
export function stopNumber(stops: readonly number[], position: number): number {
  const index = stops.findIndex((frame) => frame >= position);
  return index === -1 ? stops.length : index + 1;
}
