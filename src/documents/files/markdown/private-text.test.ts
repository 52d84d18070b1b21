import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { lessonStepsOf } from '#documents/lessons/check';
import { withEachStep } from '#documents/lessons/document';
import { without } from '#documents/lessons/edit';
import type { Scenario } from '#documents/lessons/scenario';
import { caseCount } from '#testing/random-cases';
import { FileError } from '../file-error';
import { readMarkdown } from './read';
import { HIDDEN_ELEMENTS, HIDDEN_SLIDES, SPEAKER_NOTES } from './testing/private-places';

const read = (text: string) => readMarkdown({ text, name: 'talk.md' });
const stepsOf = (text: string) => lessonStepsOf(read(text).lesson).map(({ step }) => step);
const withoutNotes = (lesson: Scenario) => withEachStep(lesson, (step) => without(step, 'notes'));
const shownOf = (text: string) => withoutNotes(read(text).lesson);
const RUN = '## One\n\n```run\nproduce a\n```\n\n';
const TOLD = readFileSync(
  new URL('../../../../compatibility/data/e2dd904c/told.lesson.md', import.meta.url),
  'utf8',
).replace(/<!--.*-->/, '');

function errorLineOf(text: string): number | undefined {
  try {
    read(text);
  } catch (error) {
    if (error instanceof FileError) return error.position?.line;
    throw error;
  }
  return undefined;
}

test('a comment after any word of a document is a note, and changes nothing else', async () => {
  const clean = shownOf(TOLD);
  const places = [...TOLD.matchAll(/(?<=\S)(?=\s)/g)].map(({ index }) => index);
  const comments = fc.constantFrom('<!-- SECRET, a: b -->', '<!--SECRET, a: b-->');
  const property = fc.property(fc.noBias(fc.constantFrom(...places)), comments, (at, comment) => {
    const text = TOLD.slice(0, at) + comment + TOLD.slice(at);
    const place = text.slice(Math.max(0, at - 20), at + 30);
    const { lesson } = read(text);
    expect(withoutNotes(lesson), place).toEqual(clean);
    expect(
      lessonStepsOf(lesson).flatMap(({ step }) => step.notes ?? []),
      place,
    ).toEqual(['SECRET, a: b']);
  });
  await fc.assert(property);
});

test('every comment of a line is a note, and one in code is shown', () => {
  const [, step] = stepsOf(
    `${RUN}Said${' <!-- a -->'.repeat(200)} \`<!-- b -->\`\n\n\`\`\`xml <!-- c -->\n<!-- d -->\n\`\`\` <!-- e -->`,
  );
  expect(step).toMatchObject({
    text: 'Said <!-- b -->',
    blocks: [{ of: 'code', text: '<!-- d -->' }],
    notes: `${'a\n'.repeat(200)}c\ne`,
  });
});

test('a comment with mistyped marks is an error at its line, whatever follows it', async () => {
  const dashes = fc.constantFrom('--', '-', '–', '—', '－－', '-–');
  const start = fc.tuple(fc.constantFrom('<!', '<！', '＜！', '<! ', '< !'), dashes);
  const end = fc.oneof(fc.tuple(dashes, fc.constantFrom('>', ' >', '＞', '')), fc.constant(['']));
  const later = fc.constantFrom('', '<!-- Ask. -->', 'The leader --> the follower.');
  await fc.assert(
    fc.property(start, end, later, (first, last, rest) => {
      const comment = `${first.join('')} Pause here. ${last.join('')}`;
      fc.pre(comment !== '<!-- Pause here. -->');
      expect(errorLineOf(`${RUN}${comment}\n\n${RUN}${rest}\n\n${RUN}`)).toBe(7);
    }),
    { numRuns: caseCount(300) },
  );
});

test.each(HIDDEN_ELEMENTS)('%j is left out, and the notice names its line', (element) => {
  for (const head of ['', '---\ntheme: default\n---\n']) {
    const text = `${head}${RUN}Before.\n\n${element}\n\nAfter.`;
    expect(JSON.stringify(read(text).lesson)).not.toContain('SECRET');
    expect(stepsOf(text).at(-1)?.text).toBe('Before. After.');
    expect(read(text).notice).toMatch(/hidden or struck out .* lines: \d+/);
  }
});

test.each(HIDDEN_SLIDES)('the slide %j is left out', (slide) => {
  const [before, after] = ['---\ntheme: default\n---\n\n# Title\n\n', `\n\n---\n\n${RUN}`];
  expect(read(before + slide + after).lesson).toEqual(read(before + after).lesson);
  expect(read(before + slide + after).notice).toMatch(
    /^What is hidden.*lines: \d+\. .*ignored: theme\.$/,
  );
});

test('a hidden slide leaves the other steps of a lesson as they are', () => {
  const [before, after] = [`## Title {.title}\n\nHello.\n\n${RUN}`, '## Then\n\nA caption.'];
  const hidden = '---\nhide: true\n---\n\n# SECRET\n\n- SECRET\n\n';
  expect(read(before + hidden).lesson).toEqual(read(before).lesson);
  expect(read(`${before}${hidden}---\n\n${after}`).lesson).toEqual(read(before + after).lesson);
});

test.each([
  ['<!-- The leader --> the follower, and SECRET -->', 7],
  ['<!-- The leader --> the follower, and SECRET --> Said.', 7],
  ['<!--\nThe leader --> the follower\nSECRET\n-->', 10],
  ['<1-- SECRET -->', 7],
  ['Said. !-- SECRET -->', 7],
  ['![Lag](SECRET/a.png', 7],
  ['- ![[SECRET/a.png]]', 7],
  ['---\n\nhide: true\n---\n\n# SECRET', 9],
])('%j would publish something by a slip, so it is an error at line %i', (text, line) => {
  expect(errorLineOf(RUN + text)).toBe(line);
});

test('the path of a picture may have spaces', () => {
  const path = 'Our customer/Screenshot (2) 10.15.png';
  const text = `${RUN}![Lag](${path}) ![Other](b.png)\n\n[${path}]: data:image/svg+xml;base64,${btoa('<svg></svg>')}`;
  expect(stepsOf(text).at(-1)).toMatchObject({ text: '', blocks: [{ of: 'picture', name: path }] });
});

test('Slidev hides the first slide by the front matter of the file', () => {
  const { lesson } = read(`---\ntheme: default\nhide: true\n---\n\n# SECRET\n\n---\n\n${RUN}`);
  expect(JSON.stringify(lesson)).not.toContain('SECRET');
});

test.each(SPEAKER_NOTES)('%j is a note', (note) => {
  const deck = (own: string) => `# Title\n\n---\n\n## Slide\n\n- Shown\n\n${own}\n\n---\n\n${RUN}`;
  expect(shownOf(deck(note))).toEqual(shownOf(deck('')));
  expect(stepsOf(deck(note)).find(({ name }) => name === 'Slide')?.notes).toContain('SECRET');
});

test.each([
  ['', 'Note: the ISR is full.'],
  ['---\nmarp: true\n---\n\n# Title\n\n---\n\n', 'Note: the ISR is full.'],
  ['', 'A List<s> has a <template> and a <div aria-hidden="true">.'],
  ['', 'The leader <-- a fetch --> the follower, in ~5 s or ~~ 6 s.'],
])('after %j, the audience sees %j', (head, caption) => {
  expect(stepsOf(head + RUN + caption).at(-1)?.text).toBe(caption);
});

test('reveal.js needs no empty line around its rules, and a deck shows no script', () => {
  const texts = [
    `# A\n---\n## B\n- b\nNote: SECRET\n---\n${RUN}`,
    `---\ntheme: a\n---\n# A\nb <script>SECRET</script>`,
  ];
  for (const text of texts) expect(JSON.stringify(shownOf(text))).not.toContain('SECRET');
});

test('a caption has neither a retracted word nor an entity', () => {
  const caption = 'It is <del>not</del> ~~never~~ committed with &ge; 2 members &amp;&nbsp;more.';
  expect(stepsOf(RUN + caption).at(-1)?.text).toBe('It is committed with ≥ 2 members & more.');
});

test('a hidden element that never ends is an error', () => {
  expect(errorLineOf(`${RUN}<div hidden><div>SECRET</div>`)).toBe(7);
});
