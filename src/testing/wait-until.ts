import { vi } from 'vitest';
import { WAIT_MS } from './time-limits';

/** Resolves with the first truthy result. Vitest's own limit for this is one second, and has no setting. */
export function waitUntil<Result>(read: () => Result) {
  return vi.waitUntil(read, { interval: 5, timeout: WAIT_MS });
}
