import { existsSync, statSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import importRules from '../../.dependency-cruiser.cjs';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** The rules that are about two paths, and that hold for types too. */
const RULES = importRules.forbidden.filter(
  ({ to }) => !to.circular && !to.couldNotResolve && !to.dependencyTypesNot?.includes('type-only'),
);

/**
 * An ESLint rule that applies the import rules to a component's type imports. dependency-cruiser reads a component only
 * after Svelte has compiled it, when those imports are gone.
 */
export const typeImports = {
  create: (context) => ({
    ImportDeclaration(node) {
      const isType = ({ importKind }) => importKind === 'type';
      if (!isType(node) && !node.specifiers.some(isType)) return;
      const target = resolve(context.filename, node.source.value);
      if (target === undefined) return;
      const [from, to] = [context.filename, target].map((path) =>
        relative(root, path).replaceAll('\\', '/'),
      );
      for (const { name } of RULES.filter((rule) => forbids(rule, from, to)))
        context.report({
          node,
          message: `${name} in .dependency-cruiser.cjs forbids importing ${to}.`,
        });
    },
  }),
};

function resolve(importer, specifier) {
  if (!specifier.startsWith('.')) return undefined;
  return ['', '.ts', '/index.ts']
    .map((ending) => join(dirname(importer), specifier + ending))
    .find((path) => existsSync(path) && statSync(path).isFile());
}

/** In the patterns of `to`, `$1` stands for the first group of `from.path`. */
function forbids(rule, from, to) {
  const [, group = ''] = new RegExp(rule.from.path).exec(from) ?? [];
  const has = (file, pattern) => new RegExp(pattern.replaceAll('$1', group)).test(file);
  const matches = (file, { path = '', pathNot }) =>
    has(file, path) && (pathNot === undefined || !has(file, pathNot));
  return matches(from, rule.from) && matches(to, rule.to);
}
