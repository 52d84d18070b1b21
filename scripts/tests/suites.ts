/**
 * `npm test` runs the quick suite, and `npm run test:rest` every other unit and page test. scripts/test.mjs names the
 * suite in `SUITE`. Without it, Vitest runs both.
 */

const PAGE_TESTS = 'src/**/*.page.test.ts';
const ALL = ['src/**/*.test.ts', 'compatibility/*.test.ts', '{scripts,vite}/**/*.test.ts'];

/** What the product is for. The side tools and the promises to earlier releases are in the rest. */
const QUICK = [
  // Both models, with their recordings. Random walks are sweeps.
  'src/{core,models}/**/!(*random*|shortcuts*).test.ts',
  'src/engine/**/*.test.ts',
  'src/worker/storage/*.test.ts',
  // The four animations.
  'src/app/drawing/stage/layout/{animations,motion}.test.ts',
  // Playback and scrubbing.
  'src/app/run/{scrubbing,run-player,motion}.test.ts',
];

/** The files of Vitest's two projects. */
export function filesOf(suite: string | undefined) {
  return {
    node: {
      include: suite === 'quick' ? QUICK : ALL,
      exclude: suite === 'rest' ? [PAGE_TESTS, ...QUICK] : [PAGE_TESTS],
    },
    page: { include: suite === 'quick' ? [] : [PAGE_TESTS] },
  };
}
