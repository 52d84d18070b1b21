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
