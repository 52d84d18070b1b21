import { expect, it } from 'vitest';
import { MISCONCEPTION_IDS } from '#documents/lessons/misconception-ids';
import beliefs from '#texts/beliefs';
import { misconceptionOf } from './misconceptions';

it('every misconception has a belief and its correction, and every belief has an id', () => {
  for (const id of MISCONCEPTION_IDS) {
    const { belief, right } = misconceptionOf(id);
    expect(belief, id).toMatch(/\S/);
    expect(right, id).toMatch(/\S/);
  }
  expect(Object.keys(beliefs())).toEqual(MISCONCEPTION_IDS);
});
