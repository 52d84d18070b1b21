import { expect, test } from 'vitest';
import { shotsOf } from '../../geometry/film/pacing';
import { SCRIPT } from '../../geometry/film/testing/script';
import { leadOf } from './lead';

function leadsAt(at: number): readonly string[] {
  const shots = shotsOf(SCRIPT, 1).filter(
    ({ frame, words }) => frame === at && words.kind === 'told',
  );
  return [...new Set(shots.map(({ words }) => leadOf(words, at, SCRIPT.questions)))];
}

test('a narration says that it is ahead until the picture has reached its beat', () => {
  expect(leadsAt(1)).toEqual(['By the end of this step:']);
  expect(leadsAt(2)).toEqual(['']);
});

test('an answer names its choice', () => {
  expect(leadsAt(5)).toEqual(['Answer: yes & at once']);
});
