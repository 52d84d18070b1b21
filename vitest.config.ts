import { defineConfig } from 'vitest/config';
import page from './vite.config.ts';

export default defineConfig({
  ...page,
  test: {
    environment: 'node',
    include: ['src/**/*.test.ts', 'compatibility/*.test.ts', '{scripts,vite}/**/*.test.ts'],
    setupFiles: ['vite/test-setup.ts'],
    // Loading the models and scenarios again for each file would take as long as the tests themselves.
    isolate: false,
    passWithNoTests: false,
    // Random walks differ much in length, and no test is about time.
    testTimeout: 120_000,
    // scripts/test.mjs sums the JSON reports.
    reporters: ['default', 'json'],
    outputFile: { json: 'reports/unit.json' },
    coverage: { provider: 'v8', include: ['src/**/*.ts'] },
  },
});
