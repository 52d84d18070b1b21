import { expect, test } from 'vitest';
import { at, row, updated } from '../../testing/short-states';
import { withoutKnownFiles } from './known-files';
import { withAdded } from './order';
import type { ReadInput } from './protocol';

const file = (name: string, text = 'x') => ({
  name,
  file: new File([text], name, { lastModified: 1 }),
});

async function namesAfter(...batches: (ReadInput | string)[][]) {
  let inputs: readonly ReadInput[] = [];
  for (const added of batches)
    inputs = withAdded(inputs, await withoutKnownFiles(added, inputs), String);
  return inputs.map(({ name }) => name);
}

test('what is added later is read later, whatever its name', async () => {
  expect(await namesAfter([file('z'), file('b')], ['text'], [file('a'), file('z')])).toEqual([
    'b',
    'z',
    '1',
    'a',
  ]);
});

test('an output can return after another, but a log is read once', async () => {
  const [bad, good, log] = [row(1, '1'), row(1, '1,2,3'), at(1, updated(1, '1', 1))];
  expect(await namesAfter([bad], [good], [bad], [bad])).toEqual(['1', '2', '3']);
  expect(await namesAfter([log], [good], [log])).toEqual(['1', '2']);
});

test('files with the same name, size and time are both read if they differ', async () => {
  expect(await namesAfter([file('a', 'x'), file('a', 'y')])).toEqual(['a', 'a']);
  expect(await namesAfter([file('a', 'x')], [file('a', 'y')])).toEqual(['a', 'a']);
});
