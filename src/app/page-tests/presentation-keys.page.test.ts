import { fireEvent, screen } from '@testing-library/dom';
import { expect, test, vi } from 'vitest';
import { linkCode } from '#documents/files/link-code';
import {
  all,
  button,
  byRole,
  cancelDialog,
  click,
  dialog,
  expectAbsent,
  expectText,
  field,
  fill,
  find,
  open,
  press,
  pressOn,
} from '../testing/user';

const EXPERIMENT = '#/minikafka/shrink-recover-fence';

async function present(hash: string): Promise<void> {
  await open(hash);
  await press('p');
  await find('step-name');
}

async function presentTalk(items: readonly object[]): Promise<void> {
  await open(`#/playlists/${await linkCode(JSON.stringify({ items }))}`);
  await click(button('Present'));
  await find('room-sentence');
}

test('one press asks a question, and the next one answers it', async () => {
  await present(`${EXPERIMENT}/shrink`);
  await press('PageDown');
  await expectText('room-question', 'What happens to the request?');
  await press('ArrowDown');
  await expectText('answer', /^B$/);
  await expectText('lead', 'Answer: NOT_ENOUGH_REPLICAS');
  await expectText('room-sentence', /^The leader rejects “two”/);
});

test('the shortcuts of the main layout do nothing in a presentation, which has its own', async () => {
  await present('#/kafka/slow-follower/10');
  await expectText('step-name', 'Three brokers in the ISR');
  const { hash } = location;
  for (const key of ['/', 'v', 'c', 'e', 'u', 's']) {
    await press(key);
    expect([location.hash, screen.queryByRole('dialog')], key).toEqual([hash, null]);
  }
  await press('b');
  await button(/Screen is blacked out/);
  await press('b');
  await press('?');
  await cancelDialog();
  await press('p');
  await find('title');
  expect(location.hash).toBe(hash);
  expect(document.querySelector('svg.stage')).not.toBeNull();
});

test('R replays a step, and ends where it began', async () => {
  await present('#/kafka/slow-follower/25');
  const playhead = () => document.querySelector('[data-playhead]')?.getAttribute('style');
  const rested = playhead();
  fireEvent.keyDown(document.body, { key: '[' });
  await expect.poll(playhead).not.toBe(rested);
  await press('r');
  await expect.poll(playhead).toBe(rested);
});

test('without a second window, the notes appear in the audience view', async () => {
  vi.spyOn(window, 'open').mockReturnValue(null);
  await present(`${EXPERIMENT}/refuse`);
  await press('o');
  await expectText(document.body, 'blocked the presenter view');
  await press('o');
  await expectText('room-sentence', 'the same write would have been accepted');
});

test('a what-if changes a setting, ends on its causes, and leaves the screen with the presentation', async () => {
  await present('#/kafka/deposed-leader-is-fenced/0');
  await press('w');
  await click(button('Settings', dialog()));
  await click(button('What if we had used acks=1?', dialog()));
  await expectText('room-sentence', 'What if we had used acks=1?');
  await press('End');
  await expectText('step-name', 'Outcome');
  await press('PageDown');
  await expectText('slide', '“b” was acknowledged and then lost');

  await press('w');
  await fill(field('Also change a setting'), 'min.insync.replicas=1');
  await click(button('What if broker 2 crashes?', dialog()));
  await expectText(
    'room-sentence',
    'What if broker 2 crashes, with acks=1 and min.insync.replicas=1?',
  );
  await press('p');
  await find('title');
  await expect.poll(() => location.hash).toBe('#/kafka/deposed-leader-is-fenced/0');
});

test('a talk goes into its next scenario by way of a question, and back', async () => {
  await presentTalk([
    { modelId: 'minikafka', scenarioId: 'shrink-recover-fence', beat: 'refuse' },
    { modelId: 'kafka', scenarioId: 'slow-follower', beat: 'waits' },
  ]);
  await press('End');
  await expectText('step-name', '“b” waits for broker 3');
  await press('PageUp');
  await expectText('room-question', 'min.insync.replicas is 2');
  await press('PageUp');
  await expectText('step-name', 'acks=all is rejected');
});

test('a Try it waits for a guess, and leaves the arrow keys to the clicker', async () => {
  await presentTalk([{ modelId: 'kafka', scenarioId: 'isolated-leader', beat: 'try' }]);
  await expectText('room-sentence', 'Make a guess');
  expect([...all('try-result'), ...all('region')]).toEqual([]);
  await press('ArrowRight');
  await find('try-result');
  await pressOn(byRole('slider', undefined, 'try-it'), 'ArrowRight');
  await expectText('room-sentence', 'Make a guess');
  await expectText('try-it', '13 s');
  await expectAbsent('try-result');
});
