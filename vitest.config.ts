import { fileURLToPath } from 'node:url';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vitest/config';
import { filesOf } from './scripts/tests/suites.ts';
import { IS_FULL } from '#testing/sweep';
import { TEST_MS, WAIT_MS } from '#testing/time-limits';
import page from './vite.config.ts';
import { documents } from './vite/documents.ts';
import { lessons } from './vite/lessons.ts';
import { plainExports } from './vite/plain-exports.ts';
import { texts } from './vite/texts.ts';
import { tryCharts } from './vite/try-charts.ts';
import { V8_FLAGS } from './vite/v8-flags.ts';
import { workerScopes } from './vite/worker-scopes.ts';

const files = filesOf(process.env['SUITE']);
const SVELTE_ENV = fileURLToPath(new URL('src/app/testing/svelte-env.ts', import.meta.url));
const SHARED = {
  // Loading the models and scenarios again for each file would take as long as the tests themselves.
  isolate: false,
  execArgv: V8_FLAGS,
  // A test that needs the site's URL stubs its own.
  env: { SITE_URL: '' },
  testTimeout: TEST_MS,
  hookTimeout: TEST_MS,
  expect: { poll: { interval: 20, timeout: WAIT_MS } },
};

export default defineConfig({
  test: {
    projects: [
      {
        ...page,
        plugins: [page.plugins, plainExports()],
        test: {
          ...SHARED,
          name: 'node',
          ...files.node,
          setupFiles: ['vite/test-setup.ts'],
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
          ...files.page,
          setupFiles: ['src/app/testing/setup.ts'],
        },
      },
    ],
    ...(IS_FULL ? {} : { testNamePattern: /^(?!.* @full$)/ }),
    passWithNoTests: false,
    // scripts/test.mjs sums the JSON reports.
    reporters: ['default', 'json'],
    outputFile: { json: 'reports/unit.json' },
    coverage: { provider: 'v8', include: ['src/**/*.ts'] },
  },
});
