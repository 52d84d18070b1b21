import { fireEvent, within } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { defined } from '#core/testing/defined';
import {
  act,
  button,
  byRole,
  click,
  emptyProfile,
  expectAbsent,
  expectText,
  field,
  fill,
  find,
  frame,
  idle,
  load,
  more,
  open,
  press,
  reload,
  savedFile,
  sharedLink,
  textOf,
  upload,
  valueOf,
} from '../testing/user';

const CAPTION = 'The <b>leader</b> is gone & nobody knows yet.';

const edit = (name: string) => click(button(name, 'editor'));
const caption = () => field('Caption', 'editor');

test('a lesson is written, reloaded, shared, presented and carried by a playlist link', async () => {
  await open('#/kafka/leader-failover/0');
  await more('Edit a copy');
  await caption();
  const steps = await find('editor-steps');
  const count = steps.childElementCount;
  for (let event = 0; event < 3; event += 1) await edit('Next event');
  await edit('Mark a step here');
  await expect.poll(() => steps.childElementCount).toBe(count + 1);
  await expect.poll(caption).toHaveFocus();
  await fill(caption(), CAPTION);
  await expectText('caption-text', CAPTION);
  await edit('Add a prediction');
  await fill(field('Ask about', 'editor'), 'The high watermark');
  await edit('Add');
  await expectText('editor-question', 'Right, according to the model');
  await edit('Undo');
  await expectAbsent('editor-question');
  await edit('Redo');
  await find('editor-question');

  await edit('Details');
  await fill(field('Title', 'editor'), 'My failover');
  const file = await savedFile(button('Download as JSON', 'editor'));
  expect(JSON.parse(file)).toMatchObject({ format: 'isrscope-lesson/6', title: 'My failover' });
  await edit('Done');
  await reload();
  await expectText('caption-text', CAPTION);
  const [lesson, at] = [await sharedLink(), frame()];
  await open('#/teach');
  await expectText('my-lessons', 'My failover');
  await open('#/playlists');
  await click(button('New talk'));
  await click(byRole('checkbox'));
  await click(button(/^Add selected steps/));
  await click(button('Copy the link'));
  const playlist = await valueOf(field('Link to this talk'));

  await emptyProfile();
  await load(lesson);
  await expectText('title', /^My failover$/);
  // The author's playhead was past the prediction, which the recipient must still be asked.
  expect(frame()).toBe(0);
  await open(`${new URL(lesson).hash}/${at}`);
  await expectText('caption-text', CAPTION);
  await press('p');
  await expectText('room-sentence', '<b>leader</b>');
  await emptyProfile();
  await load(playlist);
  await expectText('playlist-items', 'My failover');
});

test('a step gets a subject, which can be undone and is exported', async () => {
  const summary = async () => textOf((await find('editor-subject')).querySelector('summary'));
  const named = 'Subject of the picture: Heartbeats, broker 2, FencedBrokerCount';
  await open('#/kafka/dead-follower/0');
  await more('Edit a copy');
  expect(await summary()).toBe('Subject of the picture: Automatic');
  expect(await find('editor-subject')).not.toHaveAttribute('open');
  (await find('editor-subject')).setAttribute('open', '');
  await click(field('Heartbeats', 'editor'));
  await click(field('Broker 2', 'editor'));
  await fill(field('Metric 1 of 3', 'editor'), 'FencedBrokerCount');
  await expect.poll(summary).toBe(named);
  await edit('Reset to automatic');
  await expect.poll(summary).toMatch(/Automatic$/);
  await edit('Undo');
  await expect.poll(summary).toBe(named);
  await edit('Details');
  await click(field('High watermark', 'editor'));
  expect(JSON.parse(await savedFile(button('Download as JSON', 'editor')))).toMatchObject({
    withholds: ['highWatermark'],
    start: { subject: { topics: ['heartbeats'], brokers: [2], metrics: ['FencedBrokerCount'] } },
  });
});

test('the text of a lesson file stays text', async () => {
  const markup = '<u>x</u>';
  const step = { name: markup, text: `${markup} --> & more.` };
  const lesson = {
    title: markup,
    summary: markup,
    modelId: 'minikafka',
    start: { label: 'start', ...step },
    steps: [
      {
        command: { type: 'produce', acks: '1', values: [markup] },
        beat: { label: 'write', ...step },
      },
    ],
  };
  await open('#/library');
  await upload(field('Open a file'), 'markup.lesson.json', JSON.stringify(lesson));
  await expectText('title', markup);
  await press('End');
  await expectText('caption-text', step.text);
  expect(document.querySelector('u')).toBeNull();
});

test('a sandbox run becomes a lesson that is shared, presented and embedded @full', async () => {
  const text = 'Broker 2 is gone.';
  await open('#/sandbox');
  await expect.poll(frame).toBeGreaterThan(8);
  await more('Turn into a lesson');
  await button('Mark a step here');
  await press('End');
  await act('broker-2', /^Crash/);
  await expectText('message', 'added to the lesson');
  await edit('Mark a step here');
  await fill(caption(), text);
  await expectText('caption-text', text);
  const fromEditor = await sharedLink();
  await edit('Done');
  const address = await sharedLink();

  await emptyProfile();
  await load(fromEditor);
  await find('caption-text');
  expect(frame()).toBe(0);
  await load(address);
  await expectText('caption-text', text);
  await press('p');
  await expectText('room-sentence', text);
  await load(address.replace('#', '?embed=1#'));
  await expectText('embed', text);
});

test('the end of one’s own lesson leads to My lessons', async () => {
  await open('#/kafka/leader-failover/0');
  await more('Edit a copy');
  await edit('Done');
  await press('End');
  for (const name of [/^Try it/, /^Next/, /^Try the challenge/, /^Finish/])
    await click(button(name, 'inspector'));
  await expectText('my-lessons', 'Leader failover');
});

test('a double click on Delete deletes one lesson, without an error', async () => {
  for (const id of ['leader-failover', 'log-truncation']) {
    await open(`#/kafka/${id}/0`);
    await more('Edit a copy');
    await caption();
  }
  await open('#/teach');
  const [remove] = await within(await find('my-lessons')).findAllByRole('button', {
    name: 'Delete',
  });
  fireEvent.click(defined(remove), { detail: 1 });
  await button('Undo');
  await idle();
  fireEvent.click(await button('Delete', 'my-lessons'), { detail: 2 });
  await idle();
  await expectAbsent('failure');
  await button('Delete', 'my-lessons');
});
