import { fireEvent } from '@testing-library/dom';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { defined } from '#core/testing/defined';
import type { Scenario } from '#lessons/scenario';
import {
  all,
  button,
  byRole,
  click,
  emptyProfile,
  expectAbsent,
  expectText,
  field,
  fill,
  find,
  idle,
  load,
  more,
  open,
  reload,
  savedFile,
  sharedLink,
  textOf,
  upload,
  valueOf,
} from '../testing/user';

const edit = (name: string) => click(button(name, 'editor'));
const enter = (label: string, text: string) => fill(field(label, 'editor'), text);
const entered = (label: string) => valueOf(field(label, 'editor'));
const LABEL = 'Words before the slider’s value';
const VALUES = 'The switch’s values in ms';

async function editCopy(id: string) {
  await open(`#/kafka/${id}/0`);
  await more('Edit a copy');
  await edit('Try it');
}

async function savedTryIt() {
  await edit('Details');
  const file = JSON.parse(await savedFile(button('Download as JSON', 'editor'))) as Scenario;
  await edit('Try it');
  return defined(file.tryIt);
}

test('an author adds one from a fault, a range and an outcome, and shares it with its value', async () => {
  await editCopy('follower-rejoins-the-isr');
  await edit('Remove the Try it');
  await expectAbsent('try-it');
  await edit('Add a Try it');
  await expectText('try-it', 'What changes as you drag?');
  await enter('To (s)', '201');
  await expectText(byRole('alert'), /The range has 201 values.*goes from 1 s to 20 s/);
  await enter('The chart shows', 'Time under-replicated');
  await enter('To (s)', '20');
  await enter('From (s)', '19');
  await edit('Add a region');
  await expectText('region', 'Region 1');
  await enter('Name', 'Degraded');
  await expectText('region', 'Degraded');
  const shorter = parseFloat(textOf(await find('try-result')));
  await fill(field(/^Length of/, 'try-it'), '1');
  await enter(LABEL, 'Down <b>for</b>');
  expect(await valueOf(field('Down <b>for</b>'))).toBe('1');
  const headline = `Time under-replicated: ${(shorter + 1).toFixed(1).replace('.0', '')} s.`;
  await expectText('caption', headline);

  const link = await sharedLink();
  await emptyProfile();
  await load(link);
  await expectText('caption', headline);
  expect(textOf(document.body)).not.toContain('different result');
});

test('values that are only passed on the way lose nothing, and a wrong switch is explained @full', async () => {
  await editCopy('follower-leaves-the-isr');
  const [cause, second] = [await entered('The slider changes'), await entered('Switch')];
  const original = await savedTryIt();
  await enter('The slider changes', 'min.insync.replicas');
  await enter('Switch', 'None');
  await enter('The slider changes', cause);
  await enter('Switch', second);
  for (const to of ['2', '28']) await enter('To (s)', to);
  await enter(VALUES, '10000,');
  await expectText(byRole('alert'), 'Enter from two to 4 values');
  await enter(VALUES, '10000, soon');
  await expectText(byRole('alert'), 'the switch has its earlier values');
  for (const values of ['10000, 2000', '10000, 20000,']) await enter(VALUES, values);
  expect(await entered(VALUES)).toBe('10000, 20000,');
  expect(await savedTryIt()).toEqual(original);
});

test('a new one lets messages wait, and texts for another chart are flagged @full', async () => {
  await editCopy('follower-leaves-the-isr');
  await enter('The chart shows', 'Smallest ISR');
  await expectText('editor', 'were written for another chart');
  await edit('Remove the Try it');
  await edit('Add a Try it');
  await expectText('try-result', /^1 s/);
  expect(textOf(await find('editor'))).not.toContain('another chart');
});

test('Undo during the check of a range undoes that range, and Remove throws nothing', async () => {
  await editCopy('how-a-record-is-committed');
  await enter('Question', 'Mine?');
  const [to, undo] = [await field('To (s)'), await button('Undo', 'editor')];
  fireEvent.input(to, { target: { value: '2' } });
  fireEvent.click(undo);
  await idle();
  expect([await entered('Question'), await entered('To (s)')]).toEqual(['Mine?', '6']);
  const remove = await button('Remove the Try it');
  fireEvent.input(to, { target: { value: '3' } });
  fireEvent.click(remove);
  await button('Add a Try it');
  await idle();
  await expectText('save-status', 'Saved');
});

test('a lesson whose run cannot be varied says why it gets none @full', async () => {
  const entries = [{ command: { type: 'advanceClock', ms: 600_000 } }];
  const lesson = {
    format: 'isrscope-lesson/1',
    start: { label: 'start', text: 'Idle.' },
    steps: entries,
  };
  await open('#/library');
  await upload(field('Open a file'), 'long.lesson.json', JSON.stringify(lesson));
  await expectText('caption', 'Idle.');
  await more('Edit lesson');
  await edit('Try it');
  await edit('Add a Try it');
  await expectText(
    byRole('alert'),
    'cannot be added, because the run of a Try it may last at most',
  );
  expect(all('try-it')).toEqual([]);
});

const TEXTS = ['Question', LABEL, 'Explanation under the result'];
const anyAction = fc.oneof(
  fc.record({ label: fc.constantFrom(...TEXTS), text: fc.constantFrom('', 'a', 'b <c>') }),
  fc.record({ to: fc.constantFrom('', '-1', '1', '2', '3', '999') }),
  fc.constantFrom('tab', 'done', 'reload'),
);

test.each([1, 2, 3, 4, 5, 6, 7, 8])(
  'whatever is typed and however the form is left, each text and the last right range are saved (seed %i) @full',
  async (seed) => {
    await editCopy('how-a-record-is-committed');
    await enter('From (s)', '1');
    const texts = new Map<string, string>();
    for (const label of TEXTS) texts.set(label, await entered(label));
    let toMs = 6_000;
    for (const action of await fc.sample(anyAction, { seed, numRuns: 12 })) {
      if (typeof action === 'string') {
        if (action === 'tab') await edit('Steps');
        if (action === 'reload') await reload();
        if (action === 'done') await edit('Done').then(() => more('Edit lesson'));
        await edit('Try it');
      } else if ('label' in action) {
        await enter(action.label, action.text);
        texts.set(action.label, action.text);
      } else {
        await enter('To (s)', action.to);
        if (['2', '3'].includes(action.to)) toMs = 1_000 * Number(action.to);
        else await expectText(byRole('alert'), `goes from 1 s to ${toMs / 1_000} s`);
      }
      for (const [label, text] of texts) expect(await entered(label)).toBe(text);
    }
    await reload();
    const { question, slider, explanation = '' } = await savedTryIt();
    expect([question, slider.label, explanation, slider.to]).toEqual([...texts.values(), toMs]);
  },
);

test('only outcomes that the slider or the switch can change are offered', async () => {
  await editCopy('follower-rejoins-the-isr');
  const offered = async () => textOf(await field('The chart shows', 'editor'));
  await expect.poll(offered).not.toMatch(/reassign|lost/i);
  expect(await offered()).toContain('Time under-replicated');
});
