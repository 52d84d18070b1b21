import { expect, test } from 'vitest';
import { findChromium, findFirefox, requireChromium } from './browsers.mjs';

const only =
  (...files: string[]) =>
  (path: string) =>
    files.includes(path);

test.each([
  ['linux', '/opt/google/chrome/chrome'],
  ['linux', '/home/a/bin/microsoft-edge'],
  ['darwin', '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome'],
  ['darwin', '/home/a/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge'],
  ['win32', 'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe'],
  ['win32', 'C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe'],
])('on %s, %s is found', (platform, path) => {
  const env = {
    HOME: '/home/a',
    PATH: '/usr/bin:/home/a/bin',
    PROGRAMFILES: 'C:\\Program Files',
    'PROGRAMFILES(X86)': 'C:\\Program Files (x86)',
  };
  expect(findChromium({ platform, env, isFile: only(path) })).toBe(path);
});

test('CHROMIUM_PATH wins over an installed browser', () => {
  const isFile = only('/usr/bin/chromium', '/mine');
  expect(findChromium({ env: { CHROMIUM_PATH: '/mine' }, isFile })).toBe('/mine');
});

test('a wrong path is an error, even if another browser is installed', () => {
  const machine = {
    env: { CHROMIUM_PATH: '/typo', FIREFOX_PATH: '/typo' },
    isFile: only('/usr/bin/chromium', '/usr/bin/firefox-esr'),
  };
  expect(() => findChromium(machine)).toThrow('CHROMIUM_PATH is /typo');
  expect(() => findFirefox(machine)).toThrow('FIREFOX_PATH is /typo');
});

test('without a browser, the error says how to get one', () => {
  expect(() => requireChromium({ env: {}, isFile: only() })).toThrow('playwright install chromium');
});
