import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { caseCount } from '#testing/random-cases';
import { FIT, fitOf, spellingsOf } from './names';

function fit(one: string, other: string): number {
  const [left, right] = [spellingsOf(one), spellingsOf(other)];
  expect(fitOf(left, right)).toBe(fitOf(right, left));
  return fitOf(left, right);
}

test.each([
  ['Byron, Ada', 'ada  BYRON.', 'same'],
  ['Sean O’Neil', 'Sean O Neil', 'same'],
  ['Jörg Weiß', 'Joerg Weiss', 'same'],
  ['Łukasz Yıldız', 'LUKASZ YILDIZ', 'same'],
  ['李　雷', '李雷', 'same'],
  ['阿依·木拉提', '阿依木拉提', 'same'],
  ['小明 王', '王小明', 'reordered'],
  ['Xiao-Ming Wang', 'WANG Xiaoming', 'reordered'],
  ['Ada K. Byron', 'Ada Byron', 'initials'],
  ['John Paul Smith', 'JP Smith', 'initials'],
  ['Ana García López', 'Ana García', 'partial'],
  ['Ada Byron', 'A. B.', 'partial'],
  ['李雷', '2027001李雷', 'partial'],
  ['Ada K. Byron', 'Ada M. Byron', 'none'],
  ['Ada Byron', 'B. Byron', 'none'],
  ['Dan Smith', 'Dana Smith', 'none'],
  ['Amy Lee', 'May Lee', 'none'],
  ['Wang Wei', 'WU Wei', 'none'],
  ['Student 1', 'Student 12', 'none'],
  ['李雷', '李小雷', 'none'],
  ['王明华', '王华明', 'none'],
  ['王 小', '王 小明', 'none'],
  ['राम', 'रमा', 'none'],
  ['Ada', '?', 'none'],
  ['🙂', '?', 'none'],
] as const)('%s and %s: %s', (one, other, expected) => {
  expect(fit(one, other)).toBe(FIT[expected]);
});

const WORDS = [
  'José',
  'Jonas',
  'Zoë',
  'Anne-Marie',
  'O’Neil',
  'Nguyễn',
  'Müller',
  'Li',
  'Lin',
  'Пётр',
];
const CHANGES: ((name: string) => string)[] = [
  (name) => name.toUpperCase(),
  (name) => name.normalize('NFD').replaceAll(/\p{M}/gu, ''),
  (name) => name.normalize('NFD'),
  (name) => name.replaceAll('’', "'"),
  (name) => name.replaceAll(/[-’]/g, ' '),
  (name) => name.replaceAll(/[-’.]/g, ''),
  (name) => name.replaceAll(' ', '\u00a0 '),
];
const words = fc.shuffledSubarray(WORDS, { minLength: 3, maxLength: 4 });
const typed = (name: string[]) =>
  fc
    .tuple(
      fc.shuffledSubarray(name, { minLength: name.length }),
      fc.constantFrom(' ', ', '),
      fc.subarray(CHANGES),
    )
    .map(([order, gap, changes]) =>
      changes.reduce((text, change) => change(text), order.join(gap)),
    );

test('word order, initials, accents, spacing and punctuation make no name wrong', async () => {
  const pairs = fc.tuple(words, fc.boolean()).chain(([[first = '', ...rest], isShort]) => {
    const initials = `${first.charAt(0)}.`;
    return fc.tuple(
      typed([first, ...rest]),
      typed([isShort ? initials : first, ...rest]),
      fc.constant(isShort),
    );
  });
  await fc.assert(
    fc.property(pairs, ([one, other, isShort]) => {
      // "O." leaves a word of "O Neil" over.
      expect(fit(one, other)).toBeGreaterThanOrEqual(isShort ? FIT.partial : FIT.reordered);
    }),
    { numRuns: caseCount(500) },
  );
});

test('siblings never fit each other, however they type their names', async () => {
  const pairs = words.chain(([one = '', other = '', ...family]) =>
    fc.tuple(typed([one, ...family]), typed([other, ...family])),
  );
  await fc.assert(
    fc.property(pairs, ([one, other]) => fit(one, other) === FIT.none),
    { numRuns: caseCount(500) },
  );
});
