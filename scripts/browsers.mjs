// Finds the browsers for the tests, the recorder and the benchmark. Set-up loads this before any package is installed.
import { statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { posix, win32 } from 'node:path';

export const NO_CHROMIUM =
  'No Chromium, Chrome or Edge was found. Install one, run `npx playwright install chromium`, or set CHROMIUM_PATH to the browser’s executable.';

const HEADLESS_SHELL = '/usr/lib/chromium/chromium-headless-shell';

/**
 * The browser that CHROMIUM_PATH names, else Debian's Chromium, Playwright's own, or an installed Chrome, Edge or
 * Chromium. Undefined if there is none. Throws if CHROMIUM_PATH names no file.
 */
export function findChromium({
  headlessShell = false,
  env = process.env,
  platform = process.platform,
  isFile = isExistingFile,
} = {}) {
  return (
    namedBy('CHROMIUM_PATH', env, isFile) ??
    [
      ...(headlessShell ? [HEADLESS_SHELL] : []),
      '/usr/bin/chromium',
      ...playwrightChromium(),
      ...installLocations(platform, env),
    ].find((path) => isFile(path))
  );
}

/** Like `findChromium`, but throws an error that says what to do if there is no browser. */
export function requireChromium(machine = {}) {
  const path = findChromium(machine);
  if (path === undefined) throw new Error(NO_CHROMIUM);
  return path;
}

/** The browser that FIREFOX_PATH names, else Debian's Firefox, else undefined. Throws if FIREFOX_PATH names no file. */
export function findFirefox({ env = process.env, isFile = isExistingFile } = {}) {
  return (
    namedBy('FIREFOX_PATH', env, isFile) ?? ['/usr/bin/firefox-esr'].find((path) => isFile(path))
  );
}

function namedBy(variable, env, isFile) {
  const path = env[variable];
  if (!path) return undefined;
  if (isFile(path)) return path;
  throw new Error(
    `${variable} is ${path}, but there is no such file. Set it to the browser’s executable, or unset it.`,
  );
}

function playwrightChromium() {
  try {
    return [createRequire(import.meta.url)('playwright').chromium.executablePath()];
  } catch {
    // Playwright is not installed yet, or has no build for this system.
    return [];
  }
}

function installLocations(platform, env) {
  if (platform === 'win32') {
    const roots = [env.LOCALAPPDATA, env.PROGRAMFILES, env['PROGRAMFILES(X86)']].filter(Boolean);
    return [
      'Google/Chrome/Application/chrome.exe',
      'Microsoft/Edge/Application/msedge.exe',
    ].flatMap((program) => roots.map((root) => win32.join(root, program)));
  }
  if (platform === 'darwin') {
    return ['Google Chrome', 'Microsoft Edge', 'Chromium'].flatMap((name) =>
      ['/', env.HOME ?? '/'].map((root) =>
        posix.join(root, `Applications/${name}.app/Contents/MacOS/${name}`),
      ),
    );
  }
  // Ubuntu's chromium-browser is left out: it may be only a script that asks for a snap.
  const folders = (env.PATH ?? '').split(':').filter(Boolean);
  const names = ['google-chrome', 'google-chrome-stable', 'microsoft-edge', 'chromium'];
  return [
    '/opt/google/chrome/chrome',
    '/opt/microsoft/msedge/msedge',
    ...names.flatMap((name) => folders.map((folder) => posix.join(folder, name))),
    '/usr/lib64/chromium-browser/chromium-browser',
  ];
}

function isExistingFile(path) {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
