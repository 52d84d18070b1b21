/** Finds the imports of the source, and what is wrong with them. */
import { posix } from 'node:path';
import { brokenRules, FEATURE_ARROWS, type Import } from './import-rules.ts';

/** The formatter gives every import one of these shapes: a statement at the start of a line, or a call. */
const IMPORT =
  /^ *(?:import|export) (?<type>type )?(?:[\w$\s,*{}]+ from )?'(?<stated>[^']+)'|\bimport\(\s*['`](?<called>[^'`/$][^'`$]*)['`]/gm;
/** A comment that begins after a space or a bracket, which leaves URLs and globs alone. */
const COMMENT = /(?<=^|[\s(])(?:\/\/.*|\/\*[^]*?\*\/)/gm;

/** `files` has the text of each file of the source by its path below `src`. Returns a line for each problem. */
export function importProblems(files: ReadonlyMap<string, string>): string[] {
  const problems: string[] = [];
  const graph = new Map<string, string[]>();
  for (const [from, text] of files) {
    graph.set(from, []);
    for (const { groups = {} } of text.replace(COMMENT, '').matchAll(IMPORT)) {
      const specifier = groups['stated'] ?? groups['called'] ?? '';
      const to = targetOf(from, specifier, files);
      const report = (reason: string) =>
        problems.push(`src/${from} cannot import '${specifier}'. ${reason}`);
      if (to === undefined) {
        report('There is no such file.');
        continue;
      }
      // A file that is imported as text has no entry in the "imports" of package.json.
      if (/^\.[^?]*$/.test(specifier) && topFolderOf(from) !== topFolderOf(to))
        report('An import from another top-level folder starts at the root, such as #core/ids.');
      graph.get(from)?.push(to);
      const imported: Import = { from, to, isTypeOnly: groups['type'] !== undefined };
      const broken = brokenRules(imported);
      const typesWouldDo =
        broken.length > 0 && brokenRules({ ...imported, isTypeOnly: true }).length === 0;
      for (const reason of broken)
        report(typesWouldDo ? `Only \`import type\` is allowed. ${reason}` : reason);
    }
  }
  return [...problems, ...circlesIn(graph), ...circlesIn(FEATURE_ARROWS)];
}

const topFolderOf = (path: string) => path.split('/')[0];

function targetOf(
  from: string,
  specifier: string,
  files: ReadonlyMap<string, string>,
): string | undefined {
  if (/^(node|virtual):/.test(specifier)) return specifier;
  if (!/^[.#]/.test(specifier)) return `npm:${specifier}`;
  const [name = ''] = specifier.split('?');
  const path = name.startsWith('#') ? name.slice(1) : posix.join(posix.dirname(from), name);
  // The compiler checks that a file outside the source exists.
  if (/^(\.\.|compatibility|scripts|texts)\//.test(path)) return path;
  return [path, `${path}.ts`, posix.join(path, 'index.ts')].find((file) => files.has(file));
}

function circlesIn(graph: ReadonlyMap<string, readonly string[]>): string[] {
  const visited = new Set<string>();
  const visit = (node: string, path: readonly string[]): string[] => {
    if (path.includes(node)) {
      const circle = [...path.slice(path.indexOf(node)), node].join(' → ');
      return [`Circular import: ${circle}. Move what they share to a place of its own.`];
    }
    if (visited.has(node)) return [];
    visited.add(node);
    return (graph.get(node) ?? []).flatMap((next) => visit(next, [...path, node]));
  };
  return [...graph.keys()].flatMap((node) => visit(node, []));
}
