import { fileURLToPath } from 'node:url';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vitest/config';
import { TEST_MS, WAIT_MS } from '#testing/time-limits';
import page from './vite.config.ts';
import { documents } from './vite/documents.ts';
import { lessons } from './vite/lessons.ts';
import { plainExports } from './vite/plain-exports.ts';
import { texts } from './vite/texts.ts';
import { tryCharts } from './vite/try-charts.ts';
import { workerScopes } from './vite/worker-scopes.ts';

const PAGE_TESTS = 'src/**/*.page.test.ts';
/** What the product is for. */
const CORE_TESTS = [
  // Both models, with their recordings. Random walks are sweeps.
  'src/sim/{core,models}/**/!(*random*|shortcuts*).test.ts',
  'src/sim/engine/**/*.test.ts',
  'src/worker/storage/*.test.ts',
  // The four animations.
  'src/drawing/stage/animations.test.ts',
  // Playback and scrubbing.
  'src/app/run/{scrubbing,run-player}.test.ts',
  'src/drawing/motion.test.ts',
];
const SVELTE_ENV = fileURLToPath(new URL('src/app/testing/svelte-env.ts', import.meta.url));
const FAST_CHECK_SETUP = 'src/testing/fast-check-setup.ts';
const SHARED = {
  // Loading the models and scenarios again for each file would take as long as the tests themselves.
  isolate: false,
  // A test that needs the site's URL stubs its own.
  env: { SITE_URL: '' },
  // Most objects die young. With more room for new ones, few of them are ever copied.
  execArgv: ['--min-semi-space-size=128', '--max-semi-space-size=128'],
  testTimeout: TEST_MS,
  hookTimeout: TEST_MS,
  expect: { poll: { interval: 20, timeout: WAIT_MS } },
};
const IN_NODE = { ...SHARED, setupFiles: [FAST_CHECK_SETUP, 'vite/test-setup.ts'] };
const VITE_CONFIG = { ...page, plugins: [page.plugins, plainExports()] };

export default defineConfig({
  test: {
    projects: [
      { ...VITE_CONFIG, test: { ...IN_NODE, name: 'core', include: CORE_TESTS } },
      {
        ...VITE_CONFIG,
        test: {
          ...IN_NODE,
          name: 'unit',
          include: ['{src,scripts,vite}/**/*.test.ts', 'compatibility/*.test.ts'],
          exclude: [PAGE_TESTS, ...CORE_TESTS],
        },
      },
      {
        // Svelte's development checks and the styles would only cost time.
        plugins: [
          svelte({
            configFile: false,
            preprocess: { style: () => ({ code: '' }) },
            compilerOptions: { runes: true, dev: false, hmr: false },
          }),
          texts(),
          documents(),
          lessons(),
          tryCharts(),
          workerScopes(),
          plainExports(),
        ],
        resolve: {
          conditions: ['browser'],
          alias: { 'esm-env': SVELTE_ENV },
        },
        test: {
          ...SHARED,
          name: 'page',
          environment: 'happy-dom',
          environmentOptions: { happyDOM: { width: 1280, height: 720 } },
          deps: { optimizer: { client: { enabled: true } } },
          // Otherwise the page and CodeMirror's own packages each load a copy of its state module.
          server: { deps: { inline: [/@codemirror\//] } },
          include: [PAGE_TESTS],
          setupFiles: [FAST_CHECK_SETUP, 'src/app/testing/setup.ts'],
        },
      },
      // It packs the page that is built in dist/.
      {
        test: {
          name: 'package',
          include: ['scripts/package/*.check.ts'],
          testTimeout: TEST_MS,
          hookTimeout: TEST_MS,
        },
      },
    ],
    // By default, Vitest leaves one core idle.
    maxWorkers: '100%',
    coverage: { provider: 'v8', include: ['src/**/*.ts'] },
  },
});
