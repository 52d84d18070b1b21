import { afterEach, beforeEach, vi } from 'vitest';

export const PAINT_MS = 16;

/** Gives every test of a file a paint each `PAINT_MS`. */
export function stubPaints(): void {
  beforeEach(() => {
    vi.stubGlobal('requestAnimationFrame', (paint: (now: number) => void) =>
      setTimeout(() => {
        paint(performance.now());
      }, PAINT_MS),
    );
  });
  afterEach(() => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });
}

/** From here on, time passes only by `pass`. */
export function fakeClock(): void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
}

export async function pass(ms: number): Promise<void> {
  await vi.advanceTimersByTimeAsync(ms);
}
