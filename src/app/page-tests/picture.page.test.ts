import { expect, test } from 'vitest';
import { byRole, cancelDialog, click, dialog, field, open, press } from '../testing/user';

test('a picture remembers that it has no caption, but takes its theme from the page', async () => {
  const drawing = async () => (await byRole('img', undefined, dialog())).outerHTML;
  await open('#/kafka/dead-follower/20');
  await press('i');
  const captioned = await drawing();
  await click(field('Caption', dialog()));
  const light = await drawing();
  expect(light.length).toBeLessThan(captioned.length);
  await click(field('Dark', dialog()));
  expect(await drawing()).not.toBe(light);
  await cancelDialog();
  await press('i');
  expect(await field('Caption', dialog())).not.toBeChecked();
  expect(await field('Dark', dialog())).not.toBeChecked();
});
