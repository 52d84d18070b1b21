import { expect, test } from 'vitest';
import { SETTINGS_LIMITS } from '../settings-text/limits';
import { readPasted, readSettingsFile } from './settings-files';

test.each([
  ['a pasted text', readPasted],
  ['a file', (text) => readSettingsFile(new File([text], 'server.properties'))],
])('%s is read up to the limit of the page', async (_, read) => {
  const text = 'min.insync.replicas=2\n# '.padEnd(SETTINGS_LIMITS.pageBytes, 'a');
  const { error, findings } = await read(text);
  expect(error).toBeNull();
  expect(findings.flatMap(({ statements }) => statements)).toContainEqual(
    expect.objectContaining({ key: 'min.insync.replicas' }),
  );
  expect(findings).toEqual((await read(text.slice(0, 30))).findings);
  expect((await read(`${text}a`)).error).toContain('4 MiB');
});
