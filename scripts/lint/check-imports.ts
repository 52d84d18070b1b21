/** The part of `npm run lint` that holds the source to src/IMPORTS.md. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { importProblems } from './imports.ts';

const files = readdirSync('src', { recursive: true, withFileTypes: true })
  .filter((entry) => entry.isFile())
  .map(({ parentPath, name }) => join(parentPath, name))
  .map((path) => {
    const text = /\.(ts|svelte)$/.test(path) ? readFileSync(path, 'utf8') : '';
    return [relative('src', path).replaceAll('\\', '/'), text] as const;
  });
const problems = importProblems(new Map(files));
if (problems.length > 0) {
  console.error(problems.join('\n'));
  process.exitCode = 1;
}
