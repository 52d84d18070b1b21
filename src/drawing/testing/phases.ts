import type { Flight } from '#sim/core/flight';
import type { Phase } from '#sim/engine/playback/transition';
import type { FrameData } from '#analysis/reports/index';

/** A phase, with the messages that travel in it. */
export interface Played extends Phase {
  readonly travelling: readonly Flight[];
}

export function phasesOf(frames: readonly FrameData[]): readonly Played[] {
  const phases = frames.flatMap(({ transition }) => transition.phases);
  return phases.map((phase, place) => {
    const former = (phases[place - 1] ?? frames[0]?.transition)?.flights ?? [];
    const travelling = phase.flights.filter(({ key, message, state, progress }) => {
      const was = former.find((each) => each.key === key);
      if (was?.state === state && (state === 'waiting' || state === 'lost')) return false;
      return progress !== (was?.message.id === message.id ? was.progress : 0);
    });
    return { ...phase, travelling };
  });
}
