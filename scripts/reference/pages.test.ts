import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { FOLDER, referencePages } from './pages';

test('docs/reference is up to date (if not, run `npm run reference`)', async () => {
  const committed = readdirSync(FOLDER).map((name) => [
    name,
    readFileSync(`${FOLDER}/${name}`, 'utf8').replaceAll('\r\n', '\n'),
  ]);
  expect(Object.fromEntries(committed)).toEqual(await referencePages());
});
