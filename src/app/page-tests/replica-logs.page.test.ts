import { expect, test } from 'vitest';
import {
  button,
  click,
  expectText,
  frame,
  open,
  press,
  pressOn,
  tab,
  textOf,
} from '../testing/user';

test('a row of the fetch table leads to its frame, where the logs diverge', async () => {
  await open('#/kafka/log-truncation/0');
  await press('End');
  await tab('Logs');
  await click(button('Fetches', 'inspector'));
  const row = await button(/truncates/, 'inspector');
  await pressOn(row, 'ArrowUp');
  expect(row).not.toHaveFocus();
  await press('ArrowDown');
  await press('Enter');
  expect(row).toHaveAttribute('aria-current', 'step');
  expect(textOf(row)).toContain(`frame ${frame()} `);

  await click(button('Records', 'inspector'));
  await expectText('divergences', 'No logs diverge.');
  await press('ArrowLeft');
  await expectText('divergences', 'Broker 1 diverges from');
  await click(button('Compare with IndexedDB', 'inspector'));
  await expectText('stored-logs', 'IndexedDB matched');
});
