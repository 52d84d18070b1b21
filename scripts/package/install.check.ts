import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { runInNewContext } from 'node:vm';
import { build } from 'vite';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { documentedExample } from '#hosts/library/testing/example';

const root = fileURLToPath(new URL('../..', import.meta.url));
const scratch = mkdtempSync(join(tmpdir(), 'isrscope-package-'));
/** npm and npx are .cmd files on Windows, which need a shell. */
const shell = process.platform === 'win32';
/** A user's shell has none of the variables that npm and Vitest set for this script, but keeps the registry settings. */
const env = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) =>
      !/^(npm_(command|lifecycle|package|config_local_prefix)|INIT_CWD|NODE_ENV|VITEST|TEST$)/.test(
        name,
      ),
  ),
);
const RUN =
  '{ "commands": [{ "type": "produce", "values": ["a"] }, { "type": "advanceClock", "ms": 50 }] }';

const example = documentedExample();

const npm = (args: string[], cwd: string) =>
  execFileSync('npm', args, { cwd, env, shell, encoding: 'utf8' });
const git = (args: string[], cwd: string) => execFileSync('git', args, { cwd, encoding: 'utf8' });

function tarball() {
  const name = npm(['pack', '--silent', '--pack-destination', scratch], root)
    .trim()
    .split('\n')
    .at(-1);
  return join(scratch, name ?? '');
}

function install(folder: string, ...args: string[]) {
  mkdirSync(folder);
  npm(['install', '--no-audit', '--no-fund', '--prefer-offline', '--prefix', '.', ...args], folder);
}

afterAll(() => {
  rmSync(scratch, { recursive: true, force: true });
});

// From a git URL, npm runs `prepare` and then installs a tarball. So a stand-in for the build is enough here.
test('an install from a git URL builds the package', () => {
  const repository = join(scratch, 'repository');
  cpSync(join(root, 'scripts/prepare.mjs'), join(repository, 'scripts/prepare.mjs'));
  cpSync(join(root, '.gitignore'), join(repository, '.gitignore'));
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as object;
  writeFileSync(
    join(repository, 'package.json'),
    JSON.stringify({ ...manifest, devDependencies: {} }),
  );
  mkdirSync(join(repository, 'scripts/package'));
  writeFileSync(
    join(repository, 'scripts/package/build.mjs'),
    `import { cpSync } from 'node:fs';
    export const buildPackage = () => cpSync('package.json', 'lib/built');`,
  );
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@example.invalid'];
  git(['init', '--quiet'], repository);
  git(['add', '--all'], repository);
  git([...author, 'commit', '--quiet', '--no-gpg-sign', '-m', 'Test'], repository);

  const folder = join(scratch, 'from-git');
  install(folder, '--allow-git=root', `git+${pathToFileURL(repository).href}`);
  expect(readdirSync(join(folder, 'node_modules/isrscope/lib'))).toEqual(['built']);
});

describe('installed from a tarball', () => {
  const folder = join(scratch, 'from-tarball');
  const installed = join(folder, 'node_modules/isrscope');
  const isrscope = (...args: string[]) =>
    spawnSync('npx', ['--no', '--loglevel=error', '--', 'isrscope', ...args], {
      cwd: folder,
      env,
      shell,
      encoding: 'utf8',
    });

  beforeAll(() => {
    install(folder, tarball());
    writeFileSync(join(folder, 'mine.json'), RUN);
    writeFileSync(join(folder, 'example.mjs'), example.code);
  });

  test('has only what it needs at run time, with the licences of what is bundled', () => {
    const packages = readdirSync(join(folder, 'node_modules')).filter(
      (name) => !name.startsWith('.'),
    );
    expect(packages).toEqual(['isrscope']);
    expect(readdirSync(installed).sort()).toEqual(['LICENSE', 'README.md', 'lib', 'package.json']);
    expect(readFileSync(join(installed, 'lib/cli/LICENSES.md'), 'utf8')).toMatch(
      /jsonc-parser[^]*valibot/,
    );
    expect(readdirSync(join(installed, 'lib/cli/encoder-aac/licenses/ffmpeg'))).toContain(
      'COPYING.LGPLv2.1',
    );
    expect(readFileSync(join(installed, 'lib/page/licences/libraries.txt'), 'utf8')).toMatch(
      /d3-[^]*gifenc[^]*idb-keyval[^]*mediabunny[^]*svelte/,
    );
  });

  test('exports a talk as one HTML file', () => {
    expect(isrscope('export', 'talk-15', '--out', 'talk.html')).toMatchObject({ status: 0 });
    expect(readFileSync(join(folder, 'talk.html'), 'utf8')).toMatch(
      /id="isrscope-subject">[\w-]+</,
    );
  });

  test('runs a scenario and a file', () => {
    expect(isrscope('run', 'slow-follower')).toMatchObject({ status: 0, stderr: '' });
    const { status, stdout } = isrscope('run', 'mine.json', '--json');
    expect(status).toBe(0);
    expect(JSON.parse(stdout.trim().split('\n').at(-1) ?? '')).toEqual({
      leader: 1,
      leaderEpoch: 0,
      isr: [1, 2, 3],
      highWatermark: 1,
      summary: expect.objectContaining({ isAllClear: true }) as object,
    });
  });

  test('runs the library’s example in Node', () => {
    const printed = execFileSync(process.execPath, ['example.mjs'], { cwd: folder, env });
    expect(String(printed)).toBe(example.output);
  });

  test('runs the library’s example in a bundle, without Node’s globals', async () => {
    await build({
      root: folder,
      configFile: false,
      logLevel: 'error',
      build: {
        lib: {
          entry: 'example.mjs',
          formats: ['iife'],
          name: 'example',
          fileName: () => 'bundle.js',
        },
      },
    });
    let printed = '';
    const log = (...values: unknown[]) => (printed += `${values.join(' ')}\n`);
    const bundle = readFileSync(join(folder, 'dist/bundle.js'), 'utf8');
    runInNewContext(bundle, { console: { log }, TextEncoder, TextDecoder });
    expect(printed).toBe(example.output);
  });

  test.each(['nodenext', 'preserve'])('has declarations that work with --module %s', (module) => {
    writeFileSync(
      join(folder, 'typed.mts'),
      `import { simulate } from 'isrscope';
      const { events, partitions } = simulate({ commands: [{ type: 'crash', node: 1 }] });
      export const read: [string | undefined, number[] | undefined] = [events[0]?.event.why.rule, partitions[0]?.isr];
      // @ts-expect-error A run needs commands.
      simulate({});`,
    );
    const tsc = join(root, 'node_modules/typescript/bin/tsc');
    const args = [tsc, '--noEmit', '--strict', '--module', module, 'typed.mts'];
    const { status, stdout } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
    expect({ status, stdout }).toEqual({ status: 0, stdout: '' });
  });

  test('checks a configuration in worker threads', () => {
    const { status, stdout } = isrscope('check', '--replicas', '1', '--json');
    expect(status).toBe(0);
    expect(stdout).toContain('{"id":"one-disk","loss":true,"writes":"blocked","runsTried":');
  });

  test('serves the page and its articles', async () => {
    // Without npx, whose child would outlive the test.
    const server = spawn(process.execPath, [
      join(installed, 'lib/cli/isrscope.js'),
      'serve',
      '--port',
      '0',
    ]);
    try {
      const [url = ''] = /http:\S+/.exec(String(await once(server.stdout, 'data'))) ?? [];
      const page = await (await fetch(url)).text();
      const [, script = ''] = /type="module"[^>]* src="([^"]+)"/.exec(page) ?? [];
      const response = await fetch(new URL(script, url));
      expect(response.headers.get('content-type')).toContain('text/javascript');
      const article = await fetch(`${url}learn/leader-failover`);
      expect(article.url).toBe(`${url}learn/leader-failover/`);
      expect(await article.text()).toContain('<meta name="generator" content="isrscope"');
    } finally {
      server.kill();
    }
  });

  test('says what to install for recording, and then exports and records a file', () => {
    const args = ['record', 'mine.json', '--seconds', '1', '--size', '320x180', '--fps', '2'];
    const without = isrscope(...args);
    expect(without.status).toBe(1);
    expect(without.stderr).toContain('npm install playwright');
    symlinkSync(
      join(root, 'node_modules/playwright'),
      join(folder, 'node_modules/playwright'),
      'junction',
    );
    const printed = isrscope('export', 'mine.json', '--out', 'mine.pdf');
    expect(printed.status, printed.stderr).toBe(0);
    expect(readFileSync(join(folder, 'mine.pdf'), 'latin1')).toContain('MediaBox [0 0 960 540]');
    const recorded = isrscope(...args, '--voice', 'espeak-ng --stdin -w {out}');
    expect(recorded.status, recorded.stderr).toBe(0);
    expect(readFileSync(join(folder, 'films/mine.run.webm')).length).toBeGreaterThan(1_000);
    expect(readFileSync(join(folder, 'films/mine.run.webm'), 'latin1')).toContain('A_OPUS');
  });
});
