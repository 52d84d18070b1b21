import { compile } from 'svelte/compiler';
import { expect, test } from 'vitest';

const components = import.meta.glob<string>('../**/*.svelte', {
  eager: true,
  query: '?raw',
  import: 'default',
});

/** Svelte takes a title for HTML unless an SVG element of the same file encloses it; then it is no tooltip. */
function hasHtmlTitle(source: string): boolean {
  return /from_html\(\s*`(?:(?!<svg)[^`])*<title/.test(compile(source, {}).js.code);
}

test('a title outside of any element is found', () => {
  expect(hasHtmlTitle('<svelte:options namespace="svg" />{#if cut}<title>a</title>{/if}')).toBe(
    true,
  );
});

test.each(Object.entries(components).filter(([, source]) => source.includes('<title')))(
  'the titles of %s are SVG elements',
  (_, source) => {
    expect(hasHtmlTitle(source)).toBe(false);
  },
);
