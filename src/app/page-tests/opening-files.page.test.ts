import { within } from '@testing-library/dom';
import { expect, test } from 'vitest';
import { PLAYLIST, TYPED_RUN } from '#documents/files/testing/samples';
import {
  act,
  button,
  drawn,
  emptyProfile,
  expectText,
  field,
  find,
  frame,
  idle,
  load,
  open,
  openWork,
  reload,
  sharedLink,
  textOf,
  upload,
} from '../testing/user';

async function send(target: EventTarget, type: string, fields: object): Promise<void> {
  target.dispatchEvent(Object.assign(new Event(type, { bubbles: true, cancelable: true }), fields));
  await idle();
}

const paste = (target: EventTarget, text: string) =>
  send(target, 'paste', { clipboardData: { files: [], getData: () => text } });

test('a dragged file shows a hint, and opens when it is dropped, also in UTF-16', async () => {
  await open('#/work');
  const file = new File(
    [new Uint8Array(Buffer.from(`\ufeff${TYPED_RUN}`, 'utf16le'))],
    'dropped.json',
  );
  const dataTransfer = { types: ['Files'], files: [file], items: [], getData: () => '' };
  const hint = 'Drop a run, a lesson, a talk, saved work or Kafka logs';
  await send(document.body, 'dragenter', { dataTransfer });
  await expectText(document.body, hint);
  await send(document.body, 'drop', { dataTransfer });
  await expectText('title', 'dropped');
  expect(textOf(document.body)).not.toContain(hint);
});

test('a pasted run opens or has its mistake named, unless it is pasted into a field', async () => {
  await open('#/grade');
  await paste(
    await field('Your students’ links'),
    TYPED_RUN.replace('"config"', '"title": "Typed", "config"'),
  );
  await paste(document.body, TYPED_RUN.replace('"ms"', '"mss"'));
  await expectText(
    'failure',
    /Cannot open the pasted text \(line 6, column 31\).*You may mean “ms”/,
  );
  await paste(document.body, TYPED_RUN);
  await expectText('title', 'Untitled run');
  await expectText(openWork(), 'Untitled run');
  expect(textOf(await find('work'))).not.toContain('Typed');
});

test('My work opens a talk, and Teach opens a run', async () => {
  await open('#/work');
  await upload(field('Open a file'), 'talk.json', PLAYLIST);
  await expectText('editor', 'Monday’s talk');
  await open('#/teach');
  await upload(field('Open a file'), 'picked.json', TYPED_RUN);
  await expectText('title', 'picked');
});

test('a sandbox run opens from its link in an empty profile, at the same moment and only once', async () => {
  await open('#/sandbox');
  await act('broker-2', /^Crash/);
  await expect.poll(() => location.hash).toMatch(/^#\/run\//);
  const shared = await sharedLink();
  await reload();
  const moment = () => [frame(), drawn().map(textOf).sort()];
  const before = moment();

  await emptyProfile();
  for (let visit = 0; visit < 2; visit += 1) {
    await load(shared);
    await expect.poll(() => location.hash).toMatch(/^#\/run\/[\w-]+\/\d+$/);
    await expect.poll(moment).toEqual(before);
  }
  await button(/^Delete /, openWork());
  expect(within(await find('work')).getAllByRole('button', { name: /^Delete / })).toHaveLength(1);
  await load(shared.slice(0, -30));
  await expectText('failure', 'This link is incomplete');
});
