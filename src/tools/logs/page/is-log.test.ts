import { expect, test } from 'vitest';
import { tarOf, zipOf } from '../bytes/testing/archives';
import { filesOfSample, SAMPLE_NAMES } from '../testing/sample-files';
import { isLog } from './is-log';

test.each(SAMPLE_NAMES.filter((name) => name.startsWith('pasted')))(
  '%s is a log on any page',
  async (name) => {
    expect(await isLog(filesOfSample(name)[0]?.text ?? '', false)).toBe(true);
  },
);

test('other text is for the logs page only when that page is open', async () => {
  expect([await isLog('hello', false), await isLog('hello', true)]).toEqual([false, true]);
});

test('a compressed or rotated log is known by its name', async () => {
  for (const name of ['server.log.gz', 'server.log.2025-03-04-10']) {
    expect(await isLog(new File(['\u001f'], name), false)).toBe(true);
  }
});

test.each([
  '{"format": "isrscope-lesson/1", "title": "Shrinking ISR", "steps": []}',
  '{"commands": []}',
  'https://example.org/#/logs/z.abc',
])('%s is not a log, even on the logs page', async (text) => {
  expect(await isLog(text, true)).toBe(false);
});

test('a bundle is a log on any page, whatever its name and its first member', async () => {
  const members = [{ name: 'a.json', data: '{"format": "isrscope-incident/1"}' }];
  for (const bytes of [tarOf(members), zipOf(members, { method: 0 })]) {
    expect(await isLog(new File([new Uint8Array(bytes)], 'download'), false)).toBe(true);
  }
});
