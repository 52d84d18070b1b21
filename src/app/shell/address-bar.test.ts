import { afterEach, expect, test, vi } from 'vitest';
import { AddressBar } from './address-bar.svelte';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** An address bar that is about to write `#/library`. */
function writing() {
  vi.useFakeTimers();
  const location = { hash: '#/' };
  const replaceState = (_state: unknown, _title: string, hash: string) => (location.hash = hash);
  vi.stubGlobal('location', location);
  vi.stubGlobal('history', { replaceState });
  vi.stubGlobal('window', globalThis);
  new AddressBar({ hash: '#/library', follow: () => Promise.resolve() }).write('#/library');
  return location;
}

test('the hash of what is on screen is written after a delay', () => {
  const location = writing();
  vi.runAllTimers();
  expect(location.hash).toBe('#/library');
});

test('a link that is followed during that delay keeps its hash', () => {
  const location = writing();
  location.hash = '#/glossary';
  vi.runAllTimers();
  expect(location.hash).toBe('#/glossary');
});

test('the frames that a moving playhead passes are not written, and the one where it rests is', () => {
  const location = writing();
  location.hash = '#/kafka/slow-follower/0';
  const bar = new AddressBar({ hash: location.hash, follow: () => Promise.resolve() });
  bar.write('#/kafka/slow-follower/1', { isMoving: true });
  vi.advanceTimersByTime(500);
  expect(location.hash).toBe('#/kafka/slow-follower/0');
  bar.write('#/kafka/slow-follower/2');
  vi.advanceTimersByTime(500);
  expect(location.hash).toBe('#/kafka/slow-follower/2');
});
