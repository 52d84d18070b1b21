import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const SOURCE = new URL('../../../', import.meta.url);
const files = readdirSync(SOURCE, { recursive: true, encoding: 'utf8' })
  .filter((path) => /\.(svelte|css)$/.test(path))
  .map((path) => ({
    path: path.replaceAll('\\', '/'),
    text: readFileSync(new URL(path, SOURCE), 'utf8'),
  }));

function matches(pattern: RegExp, among: typeof files): string[] {
  expect(among.length).toBeGreaterThan(100);
  return among.flatMap(({ path, text }) =>
    (text.match(pattern) ?? []).map((found) => `${path}: ${found}`),
  );
}

test('outside the drawings and the scaled slides, font sizes come from the tokens', () => {
  const pages = files.filter(
    ({ path, text }) => !text.includes('namespace="svg"') && !path.endsWith('Slide.svelte'),
  );
  expect(matches(/ font(-size)?: (\d00 )?[\d.]+(px|pt|r?em)/g, pages)).toEqual([]);
});

test('the site has three breakpoints', () => {
  // An embed keeps its own, so that it still fits the frames that people have published.
  const site = files.filter(({ path }) => !path.startsWith('app/shell/embed/'));
  const queries = matches(/(@media|MediaQuery\().*/g, site);
  const allowed = /width (<|>=) (700|1024)px|height (<|>=) 560px/g;
  expect(queries.filter((query) => /\dpx/.test(query.replace(allowed, '')))).toEqual([]);
});
