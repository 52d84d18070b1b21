import { expect, test, vi } from 'vitest';
import {
  button,
  click,
  expectAbsent,
  expectText,
  find,
  link,
  more,
  open,
  press,
  pressOn,
  tab,
  textOf,
} from '../testing/user';

const EXPERIMENT = '#/minikafka/shrink-recover-fence';

test('the transcript can be copied as a text', async () => {
  const copy = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  await open(`${EXPERIMENT}/5`);
  const sentence = textOf(await find('spoken-sentence'));
  await open('#/transcript');
  await click(button('Copy as text'));
  await expectText(document.body, /Copied \d+ lines/);
  expect(copy.mock.lastCall?.[0].replace(/\s+/g, ' ')).toContain(`5. 0 ms: ${sentence}`);
});

test('the tour starts only on request, goes through its stops and keeps the focus', async () => {
  await open(EXPERIMENT);
  await expectAbsent('tour');
  await more('Tour of the page');
  expect(await find('tour')).toHaveFocus();
  for (let stop = 1; stop <= 5; stop += 1) {
    await expectText('tour', `${stop} of 5`);
    await click(button(stop < 5 ? 'Next' : 'Done', 'tour'));
  }
  await expectAbsent('tour');
  expect(document.body).not.toHaveFocus();
});

test('a term opens its glossary entry in place, and Escape returns the focus', async () => {
  await open(`${EXPERIMENT}/refuse`);
  await tab('Why');
  const term = await link('ISR', 'why');
  await click(term);
  await expectText('term', 'The set of in-sync replicas');
  expect(await find('term')).toHaveFocus();
  await press('Escape');
  await expectAbsent('term');
  expect(term).toHaveFocus();
});

test('a line of the story leads back to its step', async () => {
  await open('#/kafka/follower-leaves-the-isr/proposed');
  await pressOn(button(/^The lag grows/, 'story'), 'ArrowUp');
  await press('Enter');
  await expectText('caption-text', 'Broker 3 loses its link');
  expect(await find('caption')).toHaveFocus();
});
