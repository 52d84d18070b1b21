// Runs the quick suite, or with --rest all else that CI runs. The last line sums the unit and browser tests.
// With --full, nothing is left out: whole sweeps, unit tests marked @full, browser tests without a mark, and the lint
// rules that need types. The browser tests run in Firefox and WebKit too, and fail if they need a second try. The package
// is also installed from a tarball and from a git URL.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { findFirefox } from './browsers.mjs';
import { freePort } from './tests/free-port.mjs';
import { slowestFiles, specsOf } from './tests/slowest-files.mjs';
import { importTypeScript } from './typescript.mjs';
import { findWebKit } from './webkit.mjs';

const REPORTS = { unit: 'reports/unit.json', e2e: 'reports/e2e.json' };
const CHECKS = {
  quick: ['check', 'lint:quick'],
  rest: ['size', 'unused', 'lint:typed'],
  full: ['size', 'check', 'lint', 'unused', 'test:package'],
};
const root = fileURLToPath(new URL('..', import.meta.url));
const isFull = process.argv.includes('--full');
const suite = isFull ? 'full' : process.argv.includes('--rest') ? 'rest' : 'quick';

// A report of an earlier run must not be counted.
rmSync(`${root}reports`, { recursive: true, force: true });
// svelte-check would go on checking its copy of a deleted component.
rmSync(`${root}.svelte-check`, { recursive: true, force: true });
// The tests' build has no site URL, whatever a later deployment needs.
delete process.env.SITE_URL;
const env = {
  // The type checker is a Go program, and fewer garbage collections save a quarter of its CPU time.
  GOGC: '400',
  NODE_OPTIONS: '--max-semi-space-size=64',
  ...process.env,
  PORT: process.env.PORT ?? String(await freePort()),
  SUITE: suite,
  ...(isFull ? { FULL: '1' } : {}),
};
// This check must follow the copy of the environment, because Vite sets NODE_ENV when it bundles the check.
const needsBuild = !(await isBuilt());
// The articles are most of a build, and no quick test reads them.
const pageFolder = needsBuild && suite === 'quick' ? 'node_modules/.cache/isrscope/page' : null;
env.BUILT_PAGE = pageFolder ?? 'dist';
const failures = [];
const durations = [];

// Vitest would leave one core free, which would then be idle once the lint has ended.
await Promise.all([
  runScript('unit', { args: [`--maxWorkers=${Math.min(4, availableParallelism())}`] }),
  build().then(() => runInOrder(...CHECKS[suite])),
]);
if (failures.length === 0) await runScript('e2e', { args: await browserArguments(), live: true });

for (const command of failures) console.error(`\nFailed, see above. To run it alone: ${command}`);
for (const title of flaky()) console.log(`\nPassed only on the second try: ${title}`);
const reports = { unit: read(REPORTS.unit), e2e: read(REPORTS.e2e) };
const seconds = Math.round(performance.now() / 1000);
console.log(`\nTook ${Math.floor(seconds / 60)} min ${seconds % 60} s: ${durations.join(', ')}`);
console.log(['Slowest files:', ...slowestFiles(reports, { root, count: 10 })].join('\n'));
const [unit, browser] = [vitestCounts(), playwrightCounts()];
console.log(`\n${unit.passed + browser.passed} passed, ${unit.failed + browser.failed} failed`);
process.exitCode = failures.length === 0 ? 0 : 1;

async function isBuilt() {
  return (await importTypeScript('vite/build-stamp.ts')).isBuilt(root);
}

async function build() {
  const args = pageFolder ? ['--mode', 'page', '--outDir', pageFolder, '--emptyOutDir'] : [];
  if (needsBuild) await runScript('build', { args });
}

/** Runs npm scripts one after the other, until any script has failed. */
async function runInOrder(...names) {
  for (const name of names) if (failures.length === 0) await runScript(name);
}

/** Unless `live`, the output is held back until the script ends, so that two scripts do not mix their lines. */
async function runScript(name, { args = [], live = false } = {}) {
  const npmArgs = ['run', name, ...(args.length === 0 ? [] : ['--', ...args])];
  const started = performance.now();
  console.log(`Starting ${name} ...`);
  const child = spawn('npm', npmArgs, {
    cwd: root,
    env,
    // npm is a .cmd file on Windows, which needs a shell.
    shell: process.platform === 'win32',
    stdio: live ? 'inherit' : ['ignore', 'pipe', 'pipe'],
  });
  const output = [];
  for (const stream of [child.stdout, child.stderr])
    stream?.on('data', (data) => output.push(data));
  const [code] = await once(child, 'close');
  process.stdout.write(Buffer.concat(output));
  durations.push(`${name} ${Math.round((performance.now() - started) / 1000)} s`);
  if (code !== 0) failures.push(`npm ${npmArgs.join(' ')}`);
}

async function browserArguments() {
  const args = ['--retries=1', '--project=chromium'];
  if (!isFull) return [...args, `--grep=@${suite}`];
  // In CI, a missing browser fails its tests instead of being skipped.
  const isRequired = Boolean(process.env.CI);
  if (isRequired || process.env.FIREFOX_PATH || (await canDrive(findFirefox())))
    args.push('--project=firefox');
  if (isRequired || findWebKit() !== undefined) args.push('--project=webkitgtk');
  else console.log('Skipping WebKit: Debian’s webkit2gtk-driver and xvfb are not installed.');
  return [...args, '--project=benchmark', '--fail-on-flaky-tests'];
}

function vitestCounts() {
  const report = read(REPORTS.unit);
  if (report === null) return { passed: 0, failed: 0 };
  // A file that cannot be loaded has no failed test, but counts as one failure.
  const broken = report.testResults.filter(
    ({ status, assertionResults }) =>
      status === 'failed' && !assertionResults.some((test) => test.status === 'failed'),
  );
  return { passed: report.numPassedTests, failed: report.numFailedTests + broken.length };
}

function playwrightCounts() {
  const report = read(REPORTS.e2e);
  if (report === null) return { passed: 0, failed: 0 };
  const { expected, flaky, unexpected } = report.stats;
  // Errors outside of tests: a server that did not start, a file that cannot be loaded.
  const failed = unexpected + report.errors.length;
  return isFull
    ? { passed: expected, failed: failed + flaky }
    : { passed: expected + flaky, failed };
}

/** Titles of the browser tests that failed at first. */
function flaky() {
  return specsOf(read(REPORTS.e2e) ?? {}).flatMap(({ file, line, title, tests }) =>
    tests
      .filter(({ status }) => status === 'flaky')
      .map(({ projectName }) => `[${projectName}] ${file}:${line} ${title}`),
  );
}

function read(file) {
  return existsSync(root + file) ? JSON.parse(readFileSync(root + file, 'utf8')) : null;
}

/** Whether Playwright can open a page in the Firefox at this path. Prints the reason if not. */
async function canDrive(executablePath) {
  if (executablePath === undefined) {
    console.log(
      'Skipping Firefox: firefox-esr is not installed. Set FIREFOX_PATH to use another one.',
    );
    return false;
  }
  const { firefox: driver } = await import('playwright');
  let browser = null;
  try {
    browser = await driver.launch({ channel: 'moz-firefox', executablePath, timeout: 30_000 });
    const page = await browser.newPage({ colorScheme: 'dark' });
    await page.goto('about:blank');
    return true;
  } catch (error) {
    const [reason] = String(error).split('\n');
    console.log(
      `Skipping Firefox (${executablePath}) because Playwright cannot drive it: ${reason}`,
    );
    return false;
  } finally {
    await browser?.close();
  }
}
