import { defineConfig } from 'vitest/config';

/** `npm run test:package`. It builds the package twice and needs the npm registry, so `npm test` leaves it out. */
export default defineConfig({
  test: { include: ['scripts/package/*.check.ts'], testTimeout: 60_000, hookTimeout: 600_000 },
});
