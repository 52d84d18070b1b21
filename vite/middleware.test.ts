import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { addSlash, waitForFiles } from './middleware';

test.each([
  ['/learn/invent', '/learn/invent/'],
  ['/zh/messages?from=mail', '/zh/messages/?from=mail'],
  ['/learn/invent/', undefined],
  ['/learn/previews/invent.png', undefined],
])('%s is redirected to %s', (url, expected) => {
  const writeHead = vi.fn(() => ({ end: vi.fn() }));
  const next = vi.fn();
  addSlash({ url } as never, { writeHead } as never, next);
  expect(writeHead.mock.calls).toEqual(expected ? [[302, { Location: expected }]] : []);
  expect(next).toHaveBeenCalledTimes(expected ? 0 : 1);
});

test('a request waits for its file, but only while files are being written', () => {
  vi.useFakeTimers();
  const folder = mkdtempSync(join(tmpdir(), 'isrscope-wait-'));
  onTestFinished(() => {
    rmSync(folder, { recursive: true });
  });
  writeFileSync(join(folder, 'index.html'), '');
  mkdirSync(join(folder, 'learn'));
  let isWriting = true;
  const passed: string[] = [];
  const middleware = waitForFiles(folder, () => isWriting);
  for (const url of ['/?lang=zh', '/learn/?from=mail', '/missing.png'])
    middleware({ url } as never, { destroyed: false } as never, () => passed.push(url));

  vi.runOnlyPendingTimers();
  expect(passed.splice(0)).toEqual(['/?lang=zh']);
  writeFileSync(join(folder, 'learn/index.html'), '');
  vi.runOnlyPendingTimers();
  expect(passed.splice(0)).toEqual(['/learn/?from=mail']);
  isWriting = false;
  vi.runOnlyPendingTimers();
  expect(passed).toEqual(['/missing.png']);
});
