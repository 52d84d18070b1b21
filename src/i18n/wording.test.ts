import { expect, test } from 'vitest';
import { nonStandardWording } from './testing/dialect';

const documents = import.meta.glob<string>(
  ['../../README.md', '../../ARCHITECTURE.md', '../../CONTRIBUTING.md', '../../docs/*.md'],
  { eager: true, query: '?raw', import: 'default' },
);

/** The paragraphs of a Markdown document, without code, link targets and the table of names to avoid. */
function proseOf(markdown: string): readonly string[] {
  return markdown
    .replace(/^ *```[^]*?^ *```/gm, '')
    .replace(/^\| Name +\| Means +\| Not [^]*?\n\n/m, '')
    .replace(/`[^`]*`/g, '…')
    .replace(/\]\([^)]*\)/g, ']')
    .replace(/https?:\/\/\S+|\b(?:src|srcset|href)="[^"]*"/g, '…')
    .split(/\n\s*\n/)
    .map((paragraph) => paragraph.replace(/\s+/g, ' ').trim());
}

test('finds the documents', () => {
  expect(Object.keys(documents)).toContain('../../README.md');
});

test('checks prose and link texts, but not code or link targets', () => {
  const markdown = 'Set `beat`, see [the film](cut.md).\n\n```\nrefuse\n```\n\nIt parts\nfrom it.';
  expect(proseOf(markdown).flatMap(nonStandardWording)).toEqual([
    '“film”: write video',
    '“parts from”: write diverges from',
  ]);
});

test.each(Object.entries(documents))('%s uses standard terms', (_path, markdown) => {
  const findings = proseOf(markdown).flatMap((paragraph) =>
    nonStandardWording(paragraph).map((finding) => `${finding} (in “${paragraph.slice(0, 40)}…”)`),
  );
  expect(findings).toEqual([]);
});
