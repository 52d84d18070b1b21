import { expect, test } from 'vitest';
import {
  button,
  byRole,
  click,
  expectText,
  field,
  idle,
  menuItem,
  more,
  open,
  upload,
} from '../testing/user';

async function saved(): Promise<void> {
  await expectText('save-status', 'Saved in this browser');
  await idle();
}

/** Chooses an item of the editor's More menu, and then those of its submenus. */
async function add(...items: readonly RegExp[]): Promise<void> {
  await click(button('More', 'editor'));
  for (const item of items) await click(menuItem(item));
  await saved();
}

test('a lesson gets a takeaway, and then a challenge that a learner solves', async () => {
  const lesson = {
    modelId: 'minikafka',
    start: { label: 'start', text: 'The logs are empty.' },
    steps: [
      {
        command: { type: 'produce', acks: '1', values: ['a'] },
        beat: { label: 'write', text: 'A write.' },
      },
      { command: { type: 'fetchFollowers' }, beat: { label: 'fetch', text: 'A fetch.' } },
    ],
  };
  await open('#/work');
  await upload(field('Open a file'), 'pull.lesson.json', JSON.stringify(lesson));
  await expectText('caption-text', 'The logs are empty.');
  await more('Edit lesson');
  await saved();
  await add(/The takeaway/);
  await expectText('caption-text', 'A fetch.');
  await click(button(/^Next/, 'step-buttons'));
  await expectText('conclusion', 'Takeaway: What the learner should remember.');

  await add(/challenge/);
  await click(button('Done', 'editor'));
  await click(button(/^Try the challenge/, 'step-buttons'));
  await expectText('checklist', 'The high watermark is 1');
  await click(button('fetch_followers_once()'));
  await expectText('conclusion', 'Solved');
});

test('a lesson gets a Try it for a setting', async () => {
  await open('#/kafka/dead-follower/0');
  await more('Edit a copy');
  await saved();
  await add(/Try it/, /broker\.session\.timeout\.ms/);
  expect(await byRole('slider', undefined, 'try-it')).toHaveAccessibleName(
    'broker.session.timeout.ms',
  );
});
