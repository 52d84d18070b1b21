/**
 * Spreads a step's motion over the time that its caption takes to read. Everything that moves slows down by one
 * factor, up to a limit for its kind. Whatever does not move is kept short:
 *
 *     page    | wait      | flight | pause| flight | slide |
 *     video   |wait| flight                   | pause| flight                   | slide            |
 */
import type { Ms } from '../../core/ids';
import type { Span } from './script';

/** How many times slower than on the page each kind can play and still be seen to move. Ascending. */
const SLOWDOWN_MAX = new Map<Span['kind'], number>([
  // A mark slides by only a cell or so.
  ['slide', 4],
  ['countdown', 10],
  ['flight', 16],
]);
/** How long the stage stands still at most. A pause keeps two compared values on screen for a second. */
const STILL_MS_MAX = new Map<Span['kind'], Ms>([
  ['wait', 200],
  ['pause', 700],
]);

/**
 * The time in the video of each of `spans`, so that together they take `targetMs`. They take longer if their motion
 * does on the page, and less if there is too little of it.
 */
export function spreadOver(spans: readonly Span[], targetMs: Ms): (span: Span) => Ms {
  const moving = spans.filter(({ kind }) => SLOWDOWN_MAX.has(kind));
  const still = spans.filter(({ kind }) => !SLOWDOWN_MAX.has(kind));
  let leftMs = targetMs - still.reduce((sum, span) => sum + stillMs(span), 0);
  let pageMs = totalMs(moving);
  let slowdown = 1;
  for (const [kind, most] of SLOWDOWN_MAX) {
    if (pageMs > 0) slowdown = Math.max(slowdown, leftMs / pageMs);
    if (slowdown <= most) break;
    // This kind is at its limit, and the others make up for it.
    const kindMs = totalMs(moving.filter((span) => span.kind === kind));
    leftMs -= kindMs * most;
    pageMs -= kindMs;
  }
  return (span) => {
    const most = SLOWDOWN_MAX.get(span.kind);
    return most === undefined ? stillMs(span) : span.ms * Math.min(slowdown, most);
  };
}

function stillMs({ kind, ms }: Span): Ms {
  return Math.min(ms, STILL_MS_MAX.get(kind) ?? ms);
}

/** The playing time of spans on the page. */
export function totalMs(spans: readonly Span[]): Ms {
  return spans.reduce((sum, { ms }) => sum + ms, 0);
}
