import { expect, test } from 'vitest';
import {
  act,
  all,
  button,
  click,
  emptyProfile,
  expectText,
  find,
  frame,
  idle,
  load,
  menuItem,
  more,
  open,
  press,
  savedFile,
  sharedLink,
} from '../testing/user';

async function saved(): Promise<void> {
  await idle();
  await expectText('save-status', 'Saved in this browser');
  await idle();
}

/** Presses a button of the editor, and then an item in each menu that follows. */
async function add(first: string, ...items: readonly RegExp[]): Promise<void> {
  await click(button(first, 'editor'));
  for (const name of items) await click(menuItem(name));
  await saved();
}

async function onStage(name: RegExp): Promise<void> {
  await click(button(name, 'stage'));
  await saved();
}

test('a write is lost with the mouse alone, and a replay compares another setting', async () => {
  await open('#/teach');
  await click(button('New lesson'));
  await saved();
  await onStage(/Send/);
  await act('broker-1', /Isolate/);
  await saved();
  await add('Act before it reacts');
  await onStage(/acks=1/);
  await onStage(/Send/);
  await press('Control+End');
  await add('Add: Step');
  await act('broker-1', /Restore all/);
  await expectText('stage', 'acked, lost');
  await add('More', /replay/, /min.insync.replicas=3/);
  await expect.poll(() => all('compared')).toHaveLength(2);
});

test('a sandbox run becomes a lesson, whose link from the editor opens at its start', async () => {
  await open('#/sandbox');
  await act('broker-2', /^Crash/);
  await more('Turn into a lesson');
  await saved();
  const shared = await sharedLink();
  await emptyProfile();
  await load(shared);
  await find('caption-text');
  expect(frame()).toBe(0);
  await press('End');
  await expectText('stage', 'Crashed');
});

test('a note joins the step, a slide follows it, and the takeaway goes to the end', async () => {
  await open('#/teach');
  await click(button('New lesson'));
  await saved();
  await onStage(/Send/);
  for (const part of [/takeaway/, /note/, /A slide/]) await add('More', part);
  await click(button('More', 'editor'));
  expect(await savedFile(menuItem('Download as Markdown'))).toMatch(
    /produce[^#]*<!-- .* -->\s*## .* \{\.slide\}\s*- .*\s*> Takeaway: .*\s*$/,
  );
});
