import { expect, test } from 'vitest';
import { outdatedRuleHeaders, withRuleHeader } from './rule-headers';

test('each file of a model lists its rules (if not, run `npm run reference`)', () => {
  expect(outdatedRuleHeaders().map(([path]) => path)).toEqual([]);
});

test('a list gains the rules that the code cites, and completes an id that an author added', () => {
  const text = withRuleHeader("because('SH-3');\n").replace('// - ', '// - SH-2\n// - ');
  expect(withRuleHeader(text).split('\n').slice(1)).toEqual([
    '// - SH-2 Out-of-sync follower (Partition.isFollowerOutOfSync)',
    '// - SH-3 ISR shrink (Partition.maybeShrinkIsr)',
    '',
    "because('SH-3');",
    '',
  ]);
});
