import { expect, test } from 'vitest';
import { scenarios } from './catalogue';

test('every document is named after its URL, and is listed once in course/order.ts or scenarios/order.ts', () => {
  const documents = import.meta.glob(['./course/*.md', './scenarios/*/*.md', '!**/*.*.md']);
  const listed = scenarios.map(
    ({ id, modelId, chapter }) =>
      `./${chapter === 'The course' ? 'course' : `scenarios/${modelId}`}/${id}.md`,
  );
  expect(listed.toSorted()).toEqual(Object.keys(documents).toSorted());
});
