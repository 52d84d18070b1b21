import { PAUSE_MS } from '../../engine/playback/durations';
import type { Phase } from '../../engine/playback/transition';
import type { FrameData } from '../../worker/protocol';
import type { Span } from './script';

const SPAN_OF: Readonly<Record<Phase['kind'], Span['kind']>> = {
  'lead-in': 'slide',
  travel: 'flight',
  handle: 'slide',
  pause: 'pause',
  wait: 'wait',
  countdown: 'countdown',
  change: 'slide',
};

/** The transition to a frame, split by what moves. The spans add up to its playing time. */
export function spansOf({ transition }: FrameData): readonly Span[] {
  return merged(
    transition.phases.map(({ kind, durationMs: ms }) => ({
      ms,
      kind: kind === 'change' && ms <= PAUSE_MS.afterEvent ? 'pause' : SPAN_OF[kind],
    })),
  );
}

function merged(spans: readonly Span[]): readonly Span[] {
  const result: Span[] = [];
  for (const { ms, kind } of spans) {
    const earlier = result.at(-1)?.kind === kind ? result.pop() : undefined;
    result.push({ ms: ms + (earlier?.ms ?? 0), kind });
  }
  return result;
}
