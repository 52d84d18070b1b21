import { fireEvent, within } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { defined } from '#sim/core/testing/defined';
import {
  button,
  byRole,
  click,
  dialog,
  expectAbsent,
  expectText,
  field,
  fill,
  find,
  frame,
  idle,
  more,
  open,
  press,
  pressOn,
  reload,
  textOf,
  upload,
} from '../testing/user';

const edit = (name: string) => click(button(name, 'editor'));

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
  await open('#/work');
  await upload(field('Open a file'), 'markup.lesson.json', JSON.stringify(lesson));
  await expectText('title', markup);
  await press('End');
  await expectText('caption-text', step.text);
  expect(document.querySelector('u')).toBeNull();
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
    await button('Done', 'editor');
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

test('a lesson is duplicated, renamed and edited from My lessons', async () => {
  await open('#/kafka/leader-failover/0');
  await more('Edit a copy');
  await edit('Done');
  await open('#/teach');
  const titles = () => [...document.querySelectorAll('#my-lessons + ul b')].map(textOf);
  await click(button('Duplicate', 'my-lessons'));
  await expect.poll(titles).toHaveLength(2);
  const [, other] = titles();
  const rename = async (title: string, end: string) => {
    await click(button('Rename', 'my-lessons'));
    await fill(field('Title', 'my-lessons'), title);
    await click(button(end, 'my-lessons'));
  };
  await rename('A first title', 'Save');
  await expect.poll(titles).toEqual(['A first title', other]);
  await rename('Another title', 'Cancel');
  await reload();
  await expect.poll(titles).toEqual(['A first title', other]);
  await click(button('Edit', 'my-lessons'));
  await expectText('title', 'A first title');
  await button('Done', 'editor');
});

test('keys and a click set the editor’s width, within its limits', async () => {
  await open('#/kafka/leader-failover/0');
  await more('Edit a copy');
  const handle = await byRole('slider', 'Width of the text');
  const value = (name: string) => handle.getAttribute(`aria-value${name}`);
  await click(handle);
  await pressOn(handle, 'ArrowLeft');
  expect(value('now')).toBe(value('max'));
  await pressOn(handle, 'ArrowRight');
  expect(Number(value('now'))).toBeLessThan(Number(value('max')));
  expect(frame()).toBe(0);
});

test('a lesson with an error is not shared, and the dialog leads to the editor', async () => {
  await open('#/work');
  await upload(field('Open a file'), 'mine.md', '# Mine\n\n## Start\n\n```run\nproduse a\n```\n');
  await find('stage');
  await click(button('Share'));
  await click(button('Go to line 6', dialog()));
  await expectText('editor-message', 'produse');
});
