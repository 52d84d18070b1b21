import { expect, test } from 'vitest';
import template from '#content/testing/template.md';
import { usesClusterFields } from './cluster-fields';
import type { Expectation } from './scenario';

const checking = (expected: Expectation) => ({
  ...template,
  checks: [{ after: 'start', expect: expected }],
});

test('a check of the ISR fits the first version of lesson files', () => {
  expect(usesClusterFields(checking({ isr: [1] }))).toBe(false);
});

test.each<Expectation>([
  { replicas: [1, 2] },
  { throttled: false },
  { readReplicas: { consumer: null } },
])('a check of %o needs the second version', (expected) => {
  expect(usesClusterFields(checking(expected))).toBe(true);
});
