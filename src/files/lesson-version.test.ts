import { expect, test } from 'vitest';
import template from '#content/testing/template.md';
import type { Expectation } from '#lessons/scenario';
import { lessonVersionOf } from './lesson-version';

const checking = (expected: Expectation) => ({
  ...template,
  checks: [{ after: 'start', expect: expected }],
});

test('a check of the ISR fits the first version of lesson files', () => {
  expect(lessonVersionOf(checking({ isr: [1] }))).toBe(1);
});

test.each<Expectation>([
  { replicas: [1, 2] },
  { throttled: false },
  { readReplicas: { consumer: null } },
])('a check of %o needs the second version', (expected) => {
  expect(lessonVersionOf(checking(expected))).toBe(2);
});
