import { expect, test } from 'vitest';
import {
  button,
  byRole,
  click,
  expectSentence,
  frame,
  open,
  press,
  pressOn,
  tab,
} from '../testing/user';

test('a change of language keeps the frame, the tab and the focus, and is stored', async () => {
  await open('#/minikafka/shrink-recover-fence/5');
  await tab('Why');
  await click('more');
  await pressOn(button(/中文/), 'Enter');
  expect(await byRole('tab', '原因')).toHaveAttribute('aria-selected', 'true');
  expect(document.documentElement.lang).toBe('zh-CN');
  await expectSentence(/\p{Script=Han}/u);
  expect(frame()).toBe(5);
  expect(localStorage.getItem('isrscope.language')).toBe('zh');
  expect(await button(/English/)).toHaveFocus();

  await press('Enter');
  await byRole('tab', 'Metrics');
  expect(document.documentElement.lang).toBe('en');
});
