// Prepares a fresh checkout: checks Node and installs the packages. --browser adds a Chromium for the browser tests,
// and --all-tests the other programs that .ci/run needs.
// --if-missing keeps packages that the user installed, if they match the lock file.
// Uses only Node's own modules, since it runs before anything is installed.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { findChromium, NO_CHROMIUM } from './browsers.mjs';

const HEADLESS_SHELL = '/usr/bin/chromium-headless-shell';
/** Debian's packages, each with a file that shows that it is installed. */
const TEST_PROGRAMS = {
  'firefox-esr': '/usr/bin/firefox-esr',
  'webkit2gtk-driver': '/usr/bin/WebKitWebDriver',
  xvfb: '/usr/bin/xvfb-run',
  xauth: '/usr/bin/xauth',
  'espeak-ng': '/usr/bin/espeak-ng',
  ffmpeg: '/usr/bin/ffmpeg',
  'libreoffice-impress': '/usr/bin/loimpress',
  'poppler-utils': '/usr/bin/pdftotext',
  'fonts-noto-cjk': '/usr/share/fonts/opentype/noto/NotoSansCJK-Regular.ttc',
};
const root = fileURLToPath(new URL('..', import.meta.url));
const flags = process.argv.slice(2);

try {
  checkNode();
  if (!(flags.includes('--if-missing') && hasLockedPackages())) installPackages();
  if (flags.includes('--browser')) {
    installHeadlessShell();
    installChromium();
  }
  if (flags.includes('--all-tests')) installTestPrograms();
} catch (error) {
  fail(error.message);
}

function checkNode() {
  const { engines } = JSON.parse(readFileSync(`${root}package.json`, 'utf8'));
  const lowest = engines.node.replace('>=', '');
  if (process.versions.node.localeCompare(lowest, 'en', { numeric: true }) >= 0) return;
  fail(
    `Node ${process.versions.node} is not supported. isrscope needs Node ${lowest} or later.`,
    `Install it from https://nodejs.org, or run \`nvm install ${parseInt(lowest)}\`, and try again.`,
  );
}

function hasLockedPackages() {
  const read = (file) =>
    existsSync(root + file) ? JSON.parse(readFileSync(root + file, 'utf8')) : {};
  return Object.entries(read('package-lock.json').packages).every(
    ([path, { version, optional }]) =>
      path === '' || optional || read(`${path}/package.json`).version === version,
  );
}

function installPackages() {
  const stampFile = `${root}node_modules/.setup-stamp`;
  const lock = readFileSync(`${root}package-lock.json`);
  const stamp = createHash('sha256').update(lock).update(process.version).digest('hex');
  if (existsSync(stampFile) && readFileSync(stampFile, 'utf8') === stamp) return;
  say('installing packages (npm ci) ...');
  if (!run('npm', ['ci', '--no-audit', '--no-fund', '--no-update-notifier'])) {
    fail(
      'npm ci failed; its message is above.',
      'Check that the npm registry can be reached (`npm ping`), then run `npm ci` yourself.',
    );
  }
  writeFileSync(stampFile, stamp);
}

/** Optional: the tests also run in the full browser, but take longer. */
function installHeadlessShell() {
  if (process.env.CHROMIUM_PATH || existsSync(HEADLESS_SHELL) || !canUseApt()) return;
  aptInstall('chromium', 'chromium-headless-shell', 'fonts-dejavu-core');
}

function installChromium() {
  if (findChromium() === undefined && canUseApt()) aptInstall('chromium', 'fonts-dejavu-core');
  if (findChromium() === undefined) {
    say("downloading Playwright's Chromium ...");
    run('npx', ['playwright', 'install', 'chromium']);
  }
  if (findChromium() === undefined) {
    fail(
      NO_CHROMIUM,
      'These work without a browser: npm start, npm run lint, npm run check, npx vitest run, npm run build',
    );
  }
}

function installTestPrograms() {
  const missing = () =>
    Object.keys(TEST_PROGRAMS).filter((name) => !existsSync(TEST_PROGRAMS[name]));
  if (missing().length > 0 && canUseApt()) aptInstall(...missing());
  if (missing().length > 0)
    fail(
      `These of Debian's packages are missing: ${missing().join(', ')}.`,
      'Install them, or run this as root on Debian. `npm test` works without them.',
    );
}

/** As root on Debian. Not on Ubuntu: its chromium package is a snap, which does not work in a container. */
function canUseApt() {
  return (
    process.getuid?.() === 0 &&
    existsSync('/etc/os-release') &&
    /^ID="?debian"?$/m.test(readFileSync('/etc/os-release', 'utf8'))
  );
}

function aptInstall(...packages) {
  say(`installing ${packages.join(', ')} with apt-get ...`);
  // An update that fails for one source need not stop the install.
  aptGet('update');
  aptGet('install', '-y', '--no-install-recommends', ...packages);
}

/** Only its errors are shown: it reports each of a hundred packages otherwise. */
function aptGet(...args) {
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  spawnSync('apt-get', ['-qq', ...args], { env, stdio: ['ignore', 'ignore', 'inherit'] });
}

function run(command, args) {
  // npm and npx are .cmd files on Windows, which need a shell.
  const shell = process.platform === 'win32';
  return spawnSync(command, args, { cwd: root, shell, stdio: 'inherit' }).status === 0;
}

function say(text) {
  console.log(`setup: ${text}`);
}

function fail(...lines) {
  console.error(`\nsetup: ${lines.join('\n       ')}\n`);
  process.exit(1);
}
