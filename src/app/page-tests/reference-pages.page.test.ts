import { expect, test } from 'vitest';
import {
  byRole,
  click,
  expectAbsent,
  expectText,
  find,
  frame,
  link,
  open,
  press,
} from '../testing/user';

test('a reference page has its title and the focus, and the keys leave the run behind it alone', async () => {
  await open('#/kafka/slow-follower/38');
  await press('c');
  for (const [hash, title] of [
    ['#/kips', 'What each KIP changed'],
    ['#/versus', 'MiniKafka versus Kafka'],
    ['#/questions', 'Questions'],
  ] as const) {
    if (hash !== '#/kips') await open(hash);
    expect(await byRole('heading', title)).toHaveFocus();
    expect(document.title).toBe(`${title} · isrscope`);
  }
  await press('ArrowRight', 3);
  await open('#/fidelity/left-out');
  const section = await byRole('heading', 'Left out');
  await expect.poll(() => section).toHaveFocus();
  await click(link(/^Back to/));
  await find('stage');
  expect(frame()).toBe(38);
});

test('the home page offers the step that was seen last, and Learn marks its lesson', async () => {
  await open('#/');
  await expectAbsent('resume');
  await click(link('Start the course'));
  await expectText('title', 'Leader and followers');
  await press('PageDown');
  await open('#/');
  await expectText('resume', 'Leader and followers · Step 2 of');
  await open('#/library');
  await byRole('img', 'Started', 'course');
});
