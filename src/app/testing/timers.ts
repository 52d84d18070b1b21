// The page's clock. It skips ahead while a test waits, so that playback and delays take little real time.
import { vi } from 'vitest';

/** Delays up to this many ms only debounce, and pass twenty times as fast. */
const DEBOUNCE_MS = 250;
/** Few animation frames are cheap, and the page makes up for those that it misses. */
const FRAME_MS = 100;
/** The real time between two skips. Tests poll as often, so they see every picture of a playback. */
const SKIP_EVERY_MS = 20;
const SKIP_MS = 250;
/** How many times as fast as real time the clock can run. */
export const TOP_SPEED = 1 + SKIP_MS / SKIP_EVERY_MS;

const { setTimeout: start, clearTimeout: stop } = globalThis;
type Timer = ReturnType<typeof start>;
const timers = new Map<Timer, { dueMs: number; fire: () => void }>();
let skipping: Timer | undefined;
let skippedMs = 0;

const realNow = performance.now.bind(performance);
performance.now = () => realNow() + skippedMs;

function later(callback: () => void, ms: number): Timer {
  const fire = (): void => {
    cancel(timer);
    callback();
  };
  const timer = start(fire, ms);
  timers.set(timer, { dueMs: performance.now() + ms, fire });
  return timer;
}

function cancel(timer: Timer): void {
  stop(timer);
  timers.delete(timer);
}

function skip(): void {
  skippedMs += SKIP_MS;
  const nowMs = performance.now();
  for (const { dueMs, fire } of timers.values()) if (dueMs <= nowMs) fire();
}

/** Notes the timers and animation frames of a page, which a browser would drop with its document. */
export function trackTimers(maySkip: () => boolean): void {
  vi.stubGlobal('setTimeout', (callback: () => void, ms = 0) =>
    later(callback, ms > DEBOUNCE_MS ? ms : ms / 20),
  );
  vi.stubGlobal('requestAnimationFrame', (callback: FrameRequestCallback) =>
    later(() => {
      callback(performance.now());
    }, FRAME_MS),
  );
  vi.stubGlobal('clearTimeout', cancel);
  vi.stubGlobal('cancelAnimationFrame', cancel);
  skipping = setInterval(() => {
    if (timers.size > 0 && maySkip()) skip();
  }, SKIP_EVERY_MS);
}

export function clearTimers(): void {
  clearInterval(skipping);
  for (const timer of timers.keys()) cancel(timer);
}
