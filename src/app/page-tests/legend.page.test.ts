import { expect, test } from 'vitest';
import { all, button, byRole, click, expectText, fill, load, open, textOf } from '../testing/user';

async function legendAt(url: string): Promise<string> {
  await load(url);
  await click(button('Legend'));
  const legend = await byRole('dialog', 'Legend');
  await expectText(legend, /The leader|A replica/);
  return textOf(legend);
}

test('the legend lists only what is on the stage', async () => {
  const marks = ['A request to or from the controller', 'A hexagon is', 'in-sync replicas'];
  const listedIn = (legend: string) => marks.filter((words) => legend.includes(words));
  expect(listedIn(await legendAt('#/kafka/leader-and-followers/5'))).toEqual([]);
  expect(listedIn(await legendAt('#/kafka/deposed-leader-is-fenced/37'))).toEqual(marks);
});

test('an embed’s legend does not call a link disconnected that works one way', async () => {
  const legend = await legendAt('?embed=1#/kafka/lost-alter-partition-response/24');
  expect(legend).toContain('only in the direction');
  expect(legend).not.toContain('A disconnected link');
});

test('the cluster view has a legend of its own marks', async () => {
  expect(await legendAt('#/kafka/one-crash-many-partitions/5')).toContain('A replica in the ISR');
});

test('a search for a look marks its entry', async () => {
  await open('#/library');
  await fill(byRole('searchbox'), 'hatched');
  await expect
    .poll(() => textOf(all('marks')[0]?.querySelector('mark')))
    .toContain('An outlined record');
});
