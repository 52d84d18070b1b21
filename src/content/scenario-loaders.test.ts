import { expect, test } from 'vitest';
import { linkNameOf } from '#input/scenario-aliases';
import { scenarios } from './catalogue';

test('every document is named after its URL, and is listed once in course/order.ts or library/order.ts', () => {
  const documents = import.meta.glob(['./course/*.md', './library/*/*.md', '!**/*.*.md']);
  const listed = scenarios.map(
    ({ id, modelId, chapter }) =>
      `./${chapter === 'The course' ? 'course' : `library/${modelId}`}/${linkNameOf(id)}.md`,
  );
  expect(listed.toSorted()).toEqual(Object.keys(documents).toSorted());
});
