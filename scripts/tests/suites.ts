/**
 * `npm test` runs the quick suite, and `npm run test:rest` every other unit and page test. scripts/test.mjs names the
 * suite in `SUITE`. Without it, Vitest runs both.
 */

const PAGE_TESTS = 'src/**/*.page.test.ts';
const ALL = ['src/**/*.test.ts', 'compatibility/*.test.ts', '{scripts,vite}/**/*.test.ts'];

/** The models with their recordings, the scenarios, the storage, and both promises. */
const QUICK = [
  // Random walks are long, and the run hashes replay some of them.
  'src/{core,models,lessons,input,rpc,testing}/**/!(*random*|shortcuts*).test.ts',
  'src/content/{scenarios,advice,comparisons/comparisons}.test.ts',
  'src/worker/storage/*.test.ts',
  'src/tools/**/recordings.test.ts',
  // The audio names come from video plans, which lay out every frame of every lesson in both languages.
  'compatibility/!(audio-names).test.ts',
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
