import { expect, test } from 'vitest';
import { importProblems } from './imports';

/** The problems of a source that has only this import. */
function problemsOf(from: string, to: string, keyword = 'import type'): string {
  const isFile = /\.(ts|svelte)$/.test(to);
  const files = new Map([[from, `  ${keyword} { A } from '${isFile ? `#${to}` : to}';`]]);
  return importProblems(isFile ? files.set(to, '') : files).join('\n');
}

test.each([
  ['app/features/tour/A.svelte', 'app/features/learn/progress.svelte.ts', 'along an arrow'],
  ['app/features/why/A.svelte', 'app/features/tour/tour-steps.ts', 'along an arrow'],
  ['app/features/why/A.svelte', 'app/drawing/stage/layout/layout.ts', 'have one interface'],
  ['app/drawing/stage/A.svelte', 'app/features/tour/tour-steps.ts', 'knows no feature'],
  ['app/drawing/stage/a.test.ts', 'app/shell/App.svelte', 'knows no feature'],
  ['app/shell/A.svelte', 'tools/logs/evidence.ts', 'Tools are plug-ins'],
  ['present/A.svelte', 'tools/drills/tool.ts', 'Tools are plug-ins'],
  ['app/shell/A.svelte', 'app/tools.ts', 'Only an entry point'],
  ['tools/drills/page/A.svelte', 'tools/logs/evidence.ts', 'only the settings reader'],
  ['tools/logs/page/A.svelte', 'tools/logs/reproduce/reproduce.ts', "tool's page is a feature"],
  ['tools/drills/page/A.svelte', 'tools/drills/page/homework/a.ts', 'along an arrow'],
  ['present/A.svelte', 'video/layout/plan.ts', 'along an arrow'],
  ['core/a.ts', 'rpc/a.ts', 'stand alone'],
  ['engine/a.ts', 'node:fs', 'runs any model'],
  ['models/kafka/a.ts', 'models/minikafka/a.ts', 'No model knows another'],
  ['content/a.ts', 'models/kafka/rules/a.ts', "must not download a model's rules"],
  ['worker/storage/a.ts', 'worker/runs/a.ts', 'only those before it'],
  ['worker/runs/a.ts', 'worker/simulation.ts', 'only those before it'],
  ['worker/new/a.ts', 'core/a.ts', 'only those before it'],
  ['app/drawing/stage/layout/a.ts', 'svelte/motion', 'a pure function'],
  ['engine/a.ts', 'engine/testing/a.ts', 'no test code'],
  ['new/a.ts', 'core/a.ts', 'needs a row'],
])('%s may not import a type from %s', (from, to, reason) => {
  expect(problemsOf(from, to)).toContain(reason);
});

test.each([
  ['app/features/tour/A.svelte', 'app/features/tour/tour-steps.ts'],
  ['app/features/home/A.svelte', 'app/features/learn/progress.svelte.ts'],
  ['tools/logs/page/A.svelte', 'tools/logs/evidence.ts'],
  ['worker/runs/a.ts', 'worker/storage/a.ts'],
  ['core/a.test.ts', 'models/kafka/model.ts'],
  ['cli/a.ts', 'node:fs/promises'],
])('%s may import %s', (from, to) => {
  expect(problemsOf(from, to, 'import')).toBe('');
});

test.each([
  ['app/features/why/A.svelte', 'worker/protocol/index.ts'],
  ['worker/protocol/a.ts', 'core/ids.ts'],
  ['video/recorder/a.ts', 'playwright'],
])('%s may import only types from %s', (from, to) => {
  expect(problemsOf(from, to)).toBe('');
  expect(problemsOf(from, to, 'import')).toMatch(/Only `import type`.* See src\/IMPORTS.md:[1-9]/);
});

test.each([
  "import '#rpc/a';",
  "import a, * as b from '#rpc/a';",
  "import {\n  a,\n  type B as C,\n} from '#rpc/a';",
  "import {\n  a, // why\n  /* and */ b,\n} from '#rpc/a';",
  "import a from '#rpc/a' with { type: 'json' };",
  'import(/* why */ `#rpc/a`);',
  "export * from '#rpc/a';",
  "export type { A } from '#rpc/a';",
  "const load = () =>\n  import(\n    '#rpc/a'\n  );",
  "type A = import('#rpc/a').A;",
])('an import is found in %j', (text) => {
  const files = new Map(Object.entries({ 'core/a.ts': text, 'rpc/a.ts': '' }));
  expect(importProblems(files)).toEqual([expect.stringContaining('stand alone')]);
});

test('a missing file and a circle of types are problems', () => {
  const files = {
    'core/a.ts': "import type { B } from './b';\nimport { c } from './c';",
    'core/b.ts': "import type { A } from './a';",
  };
  expect(importProblems(new Map(Object.entries(files)))).toEqual([
    "src/core/a.ts cannot import './c'. There is no such file.",
    'Circular import: core/a.ts → core/b.ts → core/a.ts. Move what they share to a place of its own.',
  ]);
});

test('an import from another top-level folder starts at the root', () => {
  const files = { 'engine/a.ts': "import '../core/ids';\nimport '#core/ids';", 'core/ids.ts': '' };
  expect(importProblems(new Map(Object.entries(files)))).toEqual([
    expect.stringMatching(/'\.\.\/core\/ids'\. .* starts at the root/),
  ]);
});
