import type { Ms } from '../../core/ids';
import { topicOfMessage } from '../../core/subject';
import type { FlightLeg, Phase } from '../../engine/playback/transition';
import type { FrameData } from '../../worker/protocol';
import { showsCountdown } from '../../app/drawing/layout';
import type { Span } from './script';

/** A countdown can appear in the middle of a wait, so a wait is examined in this many slices. */
const WAIT_SLICES = 12;
/** A countdown hardly advances during a shorter wait, in cluster time. */
const COUNTED_WAIT_MS = 300;

/** The transition from `before` to `frame`, split by what moves. The spans add up to its playing time. */
export function spansOf(before: FrameData, frame: FrameData): readonly Span[] {
  const { phases } = frame.transition;
  const spans = phases.flatMap((phase): readonly Span[] => {
    const ms = phase.durationMs;
    if (phase.flights.some(isSeenMoving)) return [{ ms, kind: 'flight' }];
    if (phase === phases.at(-1)) return [{ ms, kind: slides(before, frame) ? 'slide' : 'jump' }];
    return waitSpans(phase, (nowMs) => showsCountdown(before, frame, nowMs));
  });
  return merged(spans);
}

/** A heartbeat is drawn only when it is the subject, so a video does not rely on it. */
function isSeenMoving({ message, progress, endProgress }: FlightLeg): boolean {
  return endProgress !== progress && topicOfMessage(message) !== 'heartbeats';
}

/** Whether a frame's change is drawn gradually. Other changes, such as a crash, appear at once. */
function slides(before: FrameData, frame: FrameData): boolean {
  return (
    frame.event.type === 'LogTruncated' ||
    slidingMarks(before, frame) !== slidingMarks(frame, frame)
  );
}

/** Where the ISR's enclosure, the high watermarks and the followers' pins are, as far as they are drawn on the way to `frame`. */
function slidingMarks({ view: { partition, brokers } }: FrameData, frame: FrameData): string {
  if (frame.staging.withheld.includes('highWatermark')) return JSON.stringify(partition.isr);
  return JSON.stringify([
    partition.isr,
    brokers.map(({ highWatermark, internals }) => [
      highWatermark,
      internals?.followers.map(({ logEndOffset }) => logEndOffset),
    ]),
  ]);
}

function waitSpans({ durationMs, fromMs, toMs }: Phase, counts: (nowMs: Ms) => boolean): Span[] {
  if (toMs - fromMs < COUNTED_WAIT_MS) return [{ ms: durationMs, kind: 'wait' }];
  return Array.from({ length: WAIT_SLICES }, (_, slice) => ({
    ms: durationMs / WAIT_SLICES,
    kind: counts(fromMs + ((toMs - fromMs) * (slice + 0.5)) / WAIT_SLICES) ? 'countdown' : 'wait',
  }));
}

function merged(spans: readonly Span[]): readonly Span[] {
  const result: Span[] = [];
  for (const { ms, kind } of spans) {
    const earlier = result.at(-1)?.kind === kind ? result.pop() : undefined;
    result.push({ ms: ms + (earlier?.ms ?? 0), kind });
  }
  return result;
}
