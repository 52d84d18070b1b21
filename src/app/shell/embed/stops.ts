import type { Stop } from '#cues/stops';

/** The frames that Back and Next go to, in order. A question shares the frame of the step before it, if it has one. */
export function framesOfStops(stops: readonly Stop[]): readonly number[] {
  return [
    ...new Set(
      stops.flatMap(({ frame, step, answers }) => (step === null && answers !== null ? [] : frame)),
    ),
  ];
}

/** The number, from 1, of the stop that a position is at or on the way to. Frames after the last stop belong to it. */
export function stopNumber(stops: readonly number[], position: number): number {
  const index = stops.findIndex((frame) => frame >= position);
  return index === -1 ? stops.length : index + 1;
}
