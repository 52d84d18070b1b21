import { expect, test } from 'vitest';
import { at, row, updated } from '../../../../evidence/testing/short-states';
import { withAdded } from './order';
import type { ReadInput } from './protocol';

const file = (name: string) => ({ name, file: new File(['x'], name, { lastModified: 1 }) });
const namesAfter = (...batches: (ReadInput | string)[][]) =>
  batches
    .reduce<readonly ReadInput[]>((inputs, added) => withAdded(inputs, added, String), [])
    .map(({ name }) => name);

test('what is added later is read later, whatever its name', () => {
  expect(namesAfter([file('z'), file('b')], ['text'], [file('a'), file('z')])).toEqual([
    'b',
    'z',
    '1',
    'a',
  ]);
});

test('an output can return after another, but a log is read once', () => {
  const [bad, good, log] = [row(1, '1'), row(1, '1,2,3'), at(1, updated(1, '1', 1))];
  expect(namesAfter([bad], [good], [bad], [bad])).toEqual(['1', '2', '3']);
  expect(namesAfter([log], [good], [log])).toEqual(['1', '2']);
});
