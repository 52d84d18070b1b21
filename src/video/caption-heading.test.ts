import { expect, test } from 'vitest';
import { shotsOf } from './layout/pacing';
import { SCRIPT } from './layout/testing/script';
import { captionHeadingOf } from './caption-heading';

function leadsAt(at: number) {
  const shots = shotsOf(SCRIPT, 1).filter(
    ({ frame, words }) => frame === Math.ceil(at) && words.kind === 'text',
  );
  return [...new Set(shots.map(({ words }) => captionHeadingOf(words, SCRIPT.questions)))];
}

test('an answer names its choice while the stage moves to it', () => {
  expect(leadsAt(3.5)).toEqual(['Answer: yes & at once']);
  expect(leadsAt(5)).toEqual(['Answer: yes & at once']);
});
