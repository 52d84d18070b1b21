import { resolve } from 'node:path';
import type { Rule } from 'eslint';
import { expect, test } from 'vitest';
import { typeImports } from './type-imports.mjs';

/** The names of the rules that forbid `import type … from` in a component of `src/app`. */
function violated(component: string, value: string): string[] {
  const names: string[] = [];
  const report = ({ message }: { message: string }) => names.push(message.split(' ')[0] ?? '');
  const context = { filename: resolve('src/app', component), report };
  const { ImportDeclaration } = typeImports.create(context as unknown as Rule.RuleContext);
  ImportDeclaration?.({ importKind: 'type', specifiers: [], source: { value } } as never);
  return names;
}

test.each([
  ['features/tour/A.svelte', '../library/progress.svelte', 'features-stay-apart'],
  ['features/why/A.svelte', '../tour/tour-steps', 'why-imports-listed-features'],
  ['features/why/A.svelte', '../../drawing/stage/layout/layout', 'drawing-has-one-interface'],
  ['drawing/stage/A.svelte', '../../features/tour/tour-steps', 'drawing-knows-no-feature'],
  ['shell/A.svelte', '../../tools/logs/evidence', 'only-lists-import-tools'],
  ['../present/A.svelte', '../tools/drills/tool', 'only-lists-import-tools'],
  ['shell/A.svelte', '../tools', 'only-its-entry-point-imports-a-list'],
  ['../tools/drills/page/A.svelte', '../../logs/evidence', 'tools-stay-apart'],
  ['../tools/logs/page/A.svelte', '../reproduce/reproduce', 'tool-page-imports'],
  ['../present/A.svelte', '../video/layout/plan', 'present-imports-listed-features'],
])('%s may not import a type from %s', (component, specifier, rule) => {
  expect(violated(component, specifier)).toContain(rule);
});

test.each([
  ['features/tour/A.svelte', './tour-steps'],
  ['features/home/A.svelte', '../library/progress.svelte'],
  ['features/why/A.svelte', '../../../worker/protocol'],
  ['../tools/logs/page/A.svelte', '../evidence'],
])('%s may import a type from %s', (component, specifier) => {
  expect(violated(component, specifier)).toEqual([]);
});
