import { expect, test } from 'vitest';
import { Speller } from './spelling';
import { wordsOf } from './words';

test('a word is found with or without its accents', () => {
  const title = 'Conmutación del líder';
  const speller = new Speller([title]);
  expect(wordsOf(title)).toEqual(['conmutacion', 'del', 'lider']);
  for (const query of ['conmutación líder', 'conmutacion lider'])
    expect(speller.wordsOf(query)).toEqual(['conmutacion', 'lider']);
});
