import { expect, test } from 'vitest';
import { LIMITS } from '../limits';
import { QuoteRing, shortened } from './quotes';

test('the latest lines come back as they were, in any script, and older ones are gone', () => {
  const ring = new QuoteRing();
  const lines = Array.from({ length: 40_000 }, (_, index) =>
    `${index}${index % 500 === 0 ? '副本' : ''} `.padEnd((37 * index) % 1100, 'x'),
  );
  const texts = lines.map((line) => ring.add(line)).map((place) => ring.get(place));
  const first = texts.findIndex((text) => text !== null);
  expect(first).toBeGreaterThan(0);
  expect(texts.slice(first).join('\n') === lines.slice(first).map(shortened).join('\n')).toBe(true);
  expect(texts.slice(first).join('').length / LIMITS.quotedText).toBeCloseTo(1, 1);
});
