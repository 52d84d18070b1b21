import { readdirSync, readFileSync } from 'node:fs';

/** Every match of a pattern in the README, the guides and the reference of URLs, once. */
export function inGuides(pattern: RegExp): readonly string[] {
  const guides = readdirSync('docs').filter((name) => name.endsWith('.md'));
  const paths = ['README.md', 'docs/reference/urls.md', ...guides.map((name) => `docs/${name}`)];
  return [...new Set(paths.flatMap((path) => readFileSync(path, 'utf8').match(pattern) ?? []))];
}

/** The first group of a pattern in one guide. */
export function exampleIn(guide: string, block: RegExp): string {
  return block.exec(readFileSync(`docs/${guide}.md`, 'utf8'))?.[1] ?? '';
}
