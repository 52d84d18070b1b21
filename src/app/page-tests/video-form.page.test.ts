import { expect, test } from 'vitest';
import { byRole, cancelDialog, click, field, fill, open, press, valueOf } from '../testing/user';

const CHOICES = [
  ['First step', 'append'],
  ['Last step', 'shrink'],
  ['Frame rate', '20'],
  ['Speed', '2'],
  ['Theme', 'dark'],
] as const;

const chosen = () => Promise.all(CHOICES.map(([label]) => valueOf(field(label))));

test('each choice for a video keeps the others, and all but the steps are remembered', async () => {
  await open('#/minikafka/shrink-recover-fence/9');
  await press('v');
  await click(byRole('radio', /^GIF/));
  for (const [label, value] of CHOICES) await fill(field(label), value);
  await click(field('The stage alone'));
  expect(await chosen()).toEqual(CHOICES.map(([, value]) => value));
  await fill(field('Last step'), 'refuse');
  expect(await field('The stage alone')).toBeChecked();

  await cancelDialog();
  await press('v');
  expect((await chosen()).slice(2)).toEqual(CHOICES.slice(2).map(([, value]) => value));
});
