/** Reads the tables of src/IMPORTS.md, and judges one import by them. */
import { readFileSync } from 'node:fs';

export interface Import {
  /** Relative to `src`. */
  readonly from: string;
  /** Relative to `src`, or `npm:NAME`, `node:NAME` or `virtual:NAME`. */
  readonly to: string;
  readonly isTypeOnly: boolean;
}

interface Rule {
  readonly files: readonly string[];
  readonly imports: readonly string[];
  readonly reason: string;
}

const TEXT = readFileSync('src/IMPORTS.md', 'utf8');
const wordsIn = (cell = ''): string[] => cell.match(/[^`\s]+/g) ?? [];

const [ALLOWED = [], FORBIDDEN = [], NAMES = []] = [...TEXT.matchAll(/(^\|.*\n)+/gm)].map(
  ([table]) =>
    table
      .trim()
      .split('\n')
      .slice(2)
      .map((row): Rule => {
        const [, files, imports, reason = ''] = row.split('|');
        const line = TEXT.split('\n').indexOf(row) + 1;
        return {
          files: wordsIn(files),
          imports: wordsIn(imports),
          reason: `${reason.trim()} See src/IMPORTS.md:${line}.`,
        };
      }),
);
const WORKER_FOLDERS = /`(protocol < .*)`/.exec(TEXT)?.[1]?.split(' < ') ?? [];

/** Each feature that may import others, with those others. */
export const FEATURE_ARROWS: ReadonlyMap<string, readonly string[]> = new Map(
  [...TEXT.matchAll(/([\w-]+)→([\w,-]+)/g)].map(([, from = '', to = '']) => [from, to.split(',')]),
);

/** The sentence of each rule that the import breaks. */
export function brokenRules(imported: Import): string[] {
  const { from, to, isTypeOnly } = imported;
  const isTest = covers(['TESTS'], from);
  const holds = ({ files }: Rule) => (!isTest || files.includes('+tests')) && covers(files, from);
  const lists = (rule: Rule, words: readonly string[]) =>
    covers(words, to, { isTypeOnly, own: ownFolder(rule, from) });
  const reasons = FORBIDDEN.filter((rule) => holds(rule) && lists(rule, rule.imports)).map(
    ({ reason }) => reason,
  );
  if (isTest) return reasons;
  const row = ALLOWED.find(holds);
  if (row === undefined) reasons.push('A new folder needs a row in src/IMPORTS.md.');
  else if (!lists(row, ['own', ...row.imports])) reasons.push(row.reason);
  if (!followsWorkerOrder(imported))
    reasons.push('A folder of the worker imports only those before it in src/IMPORTS.md.');
  const [importer, other] = [featureOf(from), featureOf(to)];
  if (importer && other && importer !== other && !FEATURE_ARROWS.get(importer)?.includes(other))
    reasons.push(
      `A feature imports another only along an arrow. Move what both need to app/ui, app/run or app/drawing, or add ${importer}→${other} to src/IMPORTS.md.`,
    );
  return reasons;
}

function followsWorkerOrder({ from, to }: Import): boolean {
  const folderOf = (path: string) => /^worker\/([^/]+)\//.exec(path)?.[1];
  const folder = folderOf(from);
  if (folder === undefined) return true;
  const reachable = WORKER_FOLDERS.slice(0, WORKER_FOLDERS.indexOf(folder) + 1);
  if (reachable.length === 0) return false;
  return !to.startsWith('worker/') || reachable.includes(folderOf(to) ?? '');
}

function featureOf(path: string): string | undefined {
  // The drills register their homework too.
  if (/^tools\/drills\/page\/(homework\/|register)/.test(path)) return 'homework';
  if (path.startsWith('present/playlists/')) return 'playlists';
  return /(?<=^app\/features\/)[^/]+|(?<=^tools\/)[^/]+(?=\/page\/)|^(present|video)(?=\/)/.exec(
    path,
  )?.[0];
}

/** Whether a list names a path. The last word that matches decides. */
function covers(
  words: readonly string[],
  path: string,
  given = { isTypeOnly: false, own: '' },
): boolean {
  const matches = (word: string): boolean => {
    if (word.startsWith('type:')) return given.isTypeOnly && matches(word.slice('type:'.length));
    const named = NAMES.find(({ files }) => files[0] === word);
    if (named !== undefined) return covers(named.imports, path, given);
    return patternOf(word === 'own' ? given.own : word).test(path);
  };
  const last = words.findLast((word) => matches(word.replace(/^!/, '')));
  return last !== undefined && !last.startsWith('!');
}

function ownFolder({ files }: Rule, path: string): string {
  return files.map((word) => patternOf(word).exec(path)?.[0]).find(Boolean) ?? '';
}

const patterns = new Map<string, RegExp>();

/** Matches the start of a path, up to the end of a name. */
function patternOf(glob: string): RegExp {
  const parts: Record<string, string> = {
    '**/': '(.*/)?',
    '*': '[^/]*',
    '.': '[.]',
    '{': '(',
    ',': '|',
    '}': ')',
    '+': '[+]',
  };
  const translated = () => glob.replace(/\*\*\/|[*.{,}+]/g, (part) => parts[part] ?? part);
  const pattern = patterns.get(glob) ?? new RegExp(`^${translated()}(?=/|$)`);
  patterns.set(glob, pattern);
  return pattern;
}
