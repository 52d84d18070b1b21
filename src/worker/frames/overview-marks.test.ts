import { expect, test } from 'vitest';
import { openScenario } from '../testing/opened';

test('a write with acks=0 is not marked as acknowledged', async () => {
  const { tab, frames } = await openScenario('acks-0');
  const { overview } = await tab.ask({ type: 'overview', columns: frames });
  const marks = overview.marks.map(({ mark }) => mark);
  expect(marks).toContain('unanswered');
  expect(marks).not.toContain('acknowledged');
});
