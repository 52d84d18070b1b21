import { vi } from 'vitest';

/** Delays up to this many ms only debounce, and pass twenty times as fast. */
const DEBOUNCE_MS = 250;
/** Few animation frames are cheap, and the page makes up for those that it misses. */
const FRAME_MS = 100;

const start = setTimeout;
const timers = new Set<ReturnType<typeof start>>();

function later(callback: () => void, ms: number): ReturnType<typeof start> {
  const timer = start(callback, ms);
  timers.add(timer);
  return timer;
}

/** Notes the timers and animation frames of a page, which a browser would drop with its document. */
export function trackTimers(): void {
  vi.stubGlobal('setTimeout', (callback: () => void, ms = 0) =>
    later(callback, ms > DEBOUNCE_MS ? ms : ms / 20),
  );
  vi.stubGlobal('requestAnimationFrame', (callback: FrameRequestCallback) =>
    later(() => {
      callback(performance.now());
    }, FRAME_MS),
  );
  vi.stubGlobal('cancelAnimationFrame', clearTimeout);
}

export function clearTimers(): void {
  for (const timer of timers) clearTimeout(timer);
  timers.clear();
}
