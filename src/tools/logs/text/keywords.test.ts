import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { caseCount } from '#testing/random-cases';
import { KeywordFinder } from './keywords';

const WORDS = [
  'Partition:',
  'ISR updated',
  'Shrinking ISR',
  ' started',
  'aaaaaaab',
  '正在缩小同步副本集合',
];

test('it finds the keyword that begins first, among parts of keywords and any other characters', async () => {
  const finder = new KeywordFinder(WORDS.map((word) => [word, word]));
  const word = fc.constantFrom(...WORDS);
  const piece = fc.oneof(
    word,
    fc.tuple(word, fc.nat(9)).map(([each, length]) => each.slice(0, length)),
    fc.string({ unit: 'grapheme', maxLength: 6 }),
  );
  await fc.assert(
    fc.property(fc.array(piece), fc.nat(20), (pieces, from) => {
      const text = pieces.join('');
      const starts = WORDS.map((each) => text.indexOf(each, from)).filter((at) => at >= 0);
      const at = finder.find(text, from);
      expect(at).toBe(starts.length === 0 ? -1 : Math.min(...starts));
      if (at >= 0)
        expect(finder.found?.value).toBe(WORDS.find((each) => text.startsWith(each, at)));
    }),
    { numRuns: caseCount(500) },
  );
});
