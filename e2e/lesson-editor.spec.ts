import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator } from '@playwright/test';
import { SLIDE_PICTURE_BYTES_MAX } from '#base/limits';
import { readShareCode } from '#documents/files/share-code';
import { violationsInBothThemes } from './axe';
import { openMenuOf } from './sandbox-controls';
import { editorOf } from './editor';
import { audienceCaption } from './presentation';
import { expectSuccess, record } from './recorder';
import { savedFile } from './saved-file';
import { sharedLink } from './shared-link';
import { expect, SimulatorPage, test } from './simulator-page';

const CAPTION = 'The <b>leader</b> is gone & nobody knows yet.';

async function newLesson(simulator: SimulatorPage) {
  const editor = editorOf(simulator);
  await simulator.open('#/teach');
  await simulator.page.getByRole('button', { name: 'New lesson' }).click();
  await expect(editor.text).toBeFocused();
  await editor.saved();
  return editor;
}

test('the stage and the buttons write a lesson, which a student plays', async ({
  simulator,
  page,
  browser,
}) => {
  const editor = await newLesson(simulator);
  const onStage = async (name: string, written: string) => {
    await simulator.stage.getByRole('button', { name }).first().click();
    await expect(editor.line(written)).toBeVisible();
    await editor.saved();
  };
  await onStage('Send', 'wait until acknowledgement');
  await page.keyboard.type('The producer sends.');
  await expect(simulator.captionText).toContainText('The producer sends.');
  await editor.add('Add: Step');
  await editor.type('The leader crashes');
  await onStage('Crash broker 1', 'wait until election');
  await expect(simulator.drawn('head 2')).toContainText('Leader');

  await test.step('Undo covers the stage, also while the focus is there', async () => {
    await simulator.timeline.focus();
    await page.keyboard.press('ControlOrMeta+z');
    await expect(editor.line('crash 1')).toBeHidden();
    await expect(simulator.drawn('head 1')).toContainText('Leader');
    await editor.add('Redo');
    await expect(simulator.drawn('head 1')).toContainText('Crashed');
  });

  await editor.add('Add: Question', 'The leader');
  await editor.type('Who takes over?');
  await page.keyboard.press('ControlOrMeta+End');
  await editor.type(`\n${CAPTION}`);
  await expect(simulator.captionText).toContainText(CAPTION);
  await editor.add('More', /replay/, 'min.insync.replicas=3');
  await expect(page.getByTestId('compared')).toHaveCount(2);
  await page.keyboard.type('Safer.');
  await expect(simulator.captionText).toContainText('Safer.');
  await test.step('words at the end of a note stay in it, and those after a block get a line', async () => {
    await editor.add('More', /note/);
    await page.keyboard.press('End');
    await page.keyboard.type(' Secret.');
    await editor.line('min.insync.replicas: 3').click();
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('End');
    await page.keyboard.type('First.');
    await expect(simulator.captionText).toContainText('First.');
    await expect(simulator.caption).not.toContainText('Secret');
    await expect(editor.line('Secret. -->')).toBeVisible();
  });
  await editor.add('More', /another lesson/);
  await page.getByRole('dialog').getByRole('button', { name: 'Log truncation' }).click();
  for (const name of [/^2\. /, /^3\. /])
    await page.getByRole('dialog').getByRole('button', { name }).click();
  expect(await violationsInBothThemes(page)).toEqual([]);
  await page.getByRole('button', { name: 'Add these 2 steps' }).click();
  await expect(editor.line('log-truncation')).toBeVisible();
  await editor.saved();
  await expect(editor.message).toHaveText('What you do on the stage is written at the cursor.');
  expect(await violationsInBothThemes(page)).toEqual([]);

  await test.step('a presentation that ends at an included step returns to the document', async () => {
    await page.getByRole('button', { name: 'Present', exact: true }).click();
    await expect(audienceCaption(page)).toBeVisible();
    await simulator.idle();
    await page.keyboard.press('p');
    await expect(editor.text).toBeVisible();
  });
  const source = await editor.source();
  await page.reload();
  await editor.saved();
  expect(await editor.source()).toBe(source);

  const student = new SimulatorPage(await browser.newPage());
  await student.page.goto(await sharedLink(page));
  await student.idle();
  await student.press('PageDown', 2);
  await expect(student.caption).toContainText('Who takes over?');
  await student.page.close();
});

test('a write is lost with the mouse alone, and its question shows what the producer knows', async ({
  simulator,
  page,
}) => {
  const editor = await newLesson(simulator);
  const press = async (control: Locator) => {
    await control.click();
    await simulator.idle();
    await editor.saved();
  };
  const onStage = (name: string) => press(simulator.stage.getByRole('button', { name }).first());
  const ofLeader = async (name: RegExp) => {
    await openMenuOf(simulator, 'broker-1');
    await press(page.getByRole('menuitem', { name }));
  };
  await onStage('Send');
  await page.keyboard.type('My caption.');
  await ofLeader(/Isolate/);
  await editor.add('Act before it reacts');
  await expect(simulator.captionText).toContainText('My caption.');
  await onStage('acks=1');
  await onStage('Send');
  await page.keyboard.press('ControlOrMeta+End');
  await editor.add('Add: Step');
  await ofLeader(/Restore all/);
  await expect(simulator.stage).toContainText('acked, lost');
  await editor.add('Add: Question', 'The log of broker 1');
  await editor.button('Done').click();
  await simulator.press('Home');
  await simulator.press('PageDown', 3);
  await expect(simulator.caption).toContainText('Which records');
  await expect(simulator.stage).toContainText('acks=1');
  await expect(simulator.stage).not.toContainText('lost');
});

test('keys reach the text at any moment after a button, and from the stage', async ({
  simulator,
  page,
}) => {
  const editor = await newLesson(simulator);
  for (const pauseMs of [0, 15, 60, 250]) {
    await editor.button('Add: Step').click();
    await page.keyboard.type(`Broker takes over ${pauseMs}\nSaved, probably.`, {
      delay: pauseMs / 10,
    });
    await editor.saved();
    expect(await editor.source()).toContain(`## Broker takes over ${pauseMs}\nSaved, probably.`);
  }
  await simulator.timeline.focus();
  await page.keyboard.type('Sub');
  await editor.add('More', 'A slide');
  await page.keyboard.type('Heading\nBelow');
  await editor.saved();
  expect(await editor.source()).toMatch(/probably\.Sub\s+## Heading \{\.slide\}\nBelow/);
});

test('the cursor and the playhead follow each other, and a mistake keeps the run', async ({
  simulator,
  page,
}) => {
  const editor = editorOf(simulator);
  await simulator.open('#/kafka/leader-failover/0');
  await simulator.more('Edit a copy');
  await editor.saved();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.press('Delete');
  await editor.type('## Write\n```run\nproduce a\nwait 1s\n```\n## Crash\n```run\ncrash 1\n```\n');
  await expect(simulator.drawn('head 1')).toContainText('Crashed');
  await editor.line('wait 1s').click();
  await expect(simulator.drawn('head 1')).toContainText('Leader');
  await simulator.timeline.press('End');
  await editor.text.focus();
  await page.keyboard.type('\nwait until elec');
  await expect(editor.message).toContainText('Line 9:');
  await expect(editor.line('wait until elec')).toHaveClass(/mistake/);
  await expect(simulator.drawn('head 1')).toContainText('Crashed');
  await editor.panel.getByRole('option', { name: 'election' }).click();
  await editor.saved();
  await expect(editor.message).not.toContainText('Line');
  await expect(simulator.stage).toContainText('Elect broker 2');

  await test.step('a text with a mistake survives a reload', async () => {
    await editor.type('\n崩溃 2');
    await page.reload();
    await expect(editor.message).toContainText('“崩溃” is not a command');
    await page.keyboard.press('ControlOrMeta+Home');
    await expect(editor.panel.locator('.reason')).toContainText('“崩溃” is not a command');
  });
});

test('a pasted picture gets a short name, and two tabs keep both versions', async ({
  simulator,
  page,
}) => {
  const editor = await newLesson(simulator);
  const other = new SimulatorPage(await page.context().newPage());
  await other.open('#/teach');
  await other.page.getByRole('button', { name: 'Edit' }).click();
  await editorOf(other).saved();
  await editor.text.evaluate(async (text) => {
    const canvas = new OffscreenCanvas(3_000, 2_000);
    canvas.getContext('2d')?.fillRect(0, 0, 900, 900);
    const clipboardData = new DataTransfer();
    clipboardData.items.add(
      new File([await canvas.convertToBlob()], 'a.png', { type: 'image/png' }),
    );
    // Firefox ignores the `clipboardData` given to an event's constructor.
    const event = new Event('paste', { bubbles: true, composed: true });
    text.dispatchEvent(Object.defineProperty(event, 'clipboardData', { value: clipboardData }));
  });
  await expect(editor.line(/^\[picture-1\]: picture, \d+ kB$/)).toBeVisible();
  await editor.type('A black square');
  await expect(
    page.getByTestId('slide').getByRole('img', { name: 'A black square' }),
  ).toBeVisible();

  await other.page.keyboard.type('From the other tab.', { delay: 40 });
  await editorOf(other).saved();
  await expect(other.page.getByTestId('message')).toContainText('is now a copy');
  expect(await editorOf(other).source()).toContain('From the other tab.');
  await page.evaluate(() => dispatchEvent(new Event('focus')));
  await expect(editor.line('From the other tab.')).toBeVisible();
  await editor.saved();
  await page.getByRole('link', { name: 'Teach' }).click();
  await page.getByRole('group', { name: '(copy)' }).getByRole('button', { name: 'Edit' }).click();
  expect(await editor.source()).toContain('A black square');
  await other.page.close();
});

test('the text of a lesson file stays text in the page, the captions and the gallery', async ({
  simulator,
  browserName,
}, testInfo) => {
  const { page } = simulator;
  const markup = '<u>x</u>';
  const file = testInfo.outputPath('markup.lesson.json');
  const step = { name: markup, text: `${markup} --> & more.` };
  const command = { type: 'produce', acks: '1', values: [markup] };
  writeFileSync(
    file,
    JSON.stringify({
      title: markup,
      summary: markup,
      modelId: 'minikafka',
      start: { label: 'start', ...step },
      steps: [{ command, beat: { label: 'write', ...step } }],
    }),
  );
  await simulator.open('#/work');
  await page.locator('input[type=file]').first().setInputFiles(file);
  await expect(simulator.title).toHaveText(markup);
  await simulator.press('End');
  await expect(simulator.captionText).toContainText(step.text);
  await expect(page.locator('u')).toHaveCount(0);

  const folder = testInfo.outputPath('videos');
  expectSuccess(await record(folder, [file, '--size', '320x180', '--fps', '2']));
  const captions = readFileSync(join(folder, 'markup.lesson.vtt'), 'utf8');
  expect(captions).toContain('&lt;u&gt;x&lt;/u&gt; --&gt; &amp; more.');
  const gallery = readFileSync(join(folder, 'index.html'), 'utf8');
  expect(gallery).toContain('&lt;u&gt;x&lt;/u&gt;');
  expect(gallery + captions).not.toContain('<u>');
});

test('a sandbox run becomes a lesson that is shared, presented, embedded and recorded', async ({
  simulator,
  browser,
  browserName,
}, testInfo) => {
  const { page } = simulator;
  const editor = editorOf(simulator);
  await simulator.open('#/sandbox');
  await expect.poll(() => simulator.frame()).toBeGreaterThan(8);
  await simulator.more('Turn into a lesson');
  await editor.saved();
  await page.keyboard.press('ControlOrMeta+End');
  await editor.add('Add: Step');
  await simulator.stage.getByRole('button', { name: /^Broker 2/ }).press('Enter');
  await page.getByRole('menuitem', { name: /^Crash/ }).click();
  await expect(editor.line('wait until isrShrink')).toBeVisible();
  await editor.text.press('ControlOrMeta+End');
  await editor.type('\nBroker 2 is gone.');
  await expect(simulator.captionText).toContainText('Broker 2 is gone.');
  const linkFromEditor = await sharedLink(page);
  await editor.button('Done').click();
  const link = await sharedLink(page);

  const student = new SimulatorPage(await browser.newPage());
  await student.page.goto(linkFromEditor);
  await expect(student.captionText).toBeVisible();
  await student.idle();
  expect(await student.frame()).toBe(0);
  await student.page.goto(link);
  await expect(student.captionText).toContainText('Broker 2 is gone.');
  await student.page.keyboard.press('p');
  await expect(audienceCaption(student.page)).toContainText('Broker 2 is gone.');
  await student.page.goto(link.replace('#', '?embed=1#'));
  await expect(student.page.getByTestId('embed')).toContainText('Broker 2 is gone.');
  await student.page.close();

  const folder = testInfo.outputPath('videos');
  expectSuccess(await record(folder, [link, '--size', '320x180', '--fps', '2']));
  expect(readFileSync(join(folder, 'sandbox-apache-kafka.lesson.vtt'), 'utf8')).toContain(
    'Broker 2 is gone.',
  );
});

test('a photo is made upright and small and loses its EXIF block, and a bad file is refused', async ({
  simulator,
  page,
}) => {
  const editor = await newLesson(simulator);
  const choose = (buffer: Buffer) =>
    editor.panel.locator('input').setInputFiles({ name: 'a.png', mimeType: 'image/png', buffer });
  const bytesOf = (data: string) => Buffer.from(data.split(',')[1] ?? '', 'base64');
  for (const [file, reason] of [
    [Buffer.from('Some notes'), 'is not a PNG'],
    [
      Buffer.from('89504e470d0a1a0a0000000d49484452000000030000000208020000001216', 'hex'),
      'damaged',
    ],
    [Buffer.from('<svg>'.padEnd(SLIDE_PICTURE_BYTES_MAX + 1)), 'the limit is 1,024 KiB'],
  ] as const) {
    await choose(file);
    await expect(page.getByTestId('message')).toContainText(reason);
  }
  // The start of a JPEG, and an EXIF block that turns it by 90 degrees.
  const exif = Buffer.from(
    'ffd8ffe100224578696600004d4d002a00000008000101120003000000010006000000000000',
    'hex',
  );
  for (const [width, height, expected] of [
    [400, 300, [300, 400]],
    [4000, 3000, [1440, 1920]],
  ] as const) {
    const url = await page.evaluate(
      (size) => Object.assign(document.createElement('canvas'), size).toDataURL('image/jpeg'),
      { width, height },
    );
    await choose(Buffer.concat([exif, bytesOf(url).subarray(2)], width * 1_000));
    const image = page.getByTestId('slide').locator('img').last();
    await expect(image).toHaveJSProperty('naturalWidth', expected[0]);
    await expect(image).toHaveJSProperty('naturalHeight', expected[1]);
  }
  const stored = (await editor.source()).match(/data:.*/g) ?? [];
  expect(stored.map((data) => bytesOf(data).includes('Exif'))).toEqual([false, false]);
});

test('a text that the browser cannot store is offered as a file, and the page asks before it is left', async ({
  simulator,
  page,
  browserName,
}) => {
  const editor = await newLesson(simulator);
  const mayLeave = () =>
    page.evaluate(() => dispatchEvent(new Event('beforeunload', { cancelable: true })));
  expect(await mayLeave()).toBe(true);
  for (const worker of page.workers())
    await worker.evaluate(() => {
      IDBObjectStore.prototype.put = () => {
        throw new DOMException('full', 'QuotaExceededError');
      };
    });
  await page.keyboard.insertText('Only in this tab.');
  await expect(editor.message).toContainText('could not store');
  expect(await mayLeave()).toBe(false);
  const file = await savedFile(page, () => editor.button('Download as a file').click());
  expect(file).toContain('Only in this tab.');
  await editor.button('Done').click();
  await expect(editor.panel).toBeHidden();
  expect(await mayLeave()).toBe(false);
});

test('Share and Export lead to an error instead of sending an older version', async ({
  simulator,
  page,
}) => {
  const editor = await newLesson(simulator);
  await editor.type('```run\nproduce a\n```\n\nAcme lost an order.');
  await editor.line('Acme').click({ clickCount: 3 });
  await editor.type('A shop lost an order.\n\n## Next\n\n```run\ncrahs 1\n```\n\nThe end.');
  const dialog = page.getByRole('dialog', { name: 'Correct the text before you share it' });
  await page.getByRole('button', { name: 'Share' }).click();
  await expect(dialog).toContainText('“crahs” is not a command');
  expect(await violationsInBothThemes(page)).toEqual([]);
  await page.keyboard.press('Escape');
  expect(await editor.source()).toContain('crahs 1');

  await editor.button('Done').click();
  await page.keyboard.press('v');
  await dialog.getByRole('button', { name: /^Go to line/ }).click();
  await expect(editor.text).toBeFocused();
  await page.keyboard.press('Shift+Home');
  await page.keyboard.insertText('crash 1');
  // The link waits for what has just been typed.
  const { text } = await readShareCode((await sharedLink(page)).replace(/.*\//, ''));
  expect(text).toContain('A shop lost an order.');
  expect(text).not.toContain('Acme');
});

test('an input method composes into a note and below a block, and a takeaway is added once', async ({
  simulator,
  page,
  browserName,
}) => {
  const editor = await newLesson(simulator);
  const browser = await page.context().newCDPSession(page);
  async function compose(text: string): Promise<void> {
    for (const typed of ['f', 'fu'])
      await browser.send('Input.imeSetComposition', {
        text: typed,
        selectionStart: typed.length,
        selectionEnd: typed.length,
      });
    await browser.send('Input.insertText', { text });
    await editor.saved();
  }
  await editor.type('```run\nproduce a\n```');
  await compose('副本');
  await editor.type('\n\n<!-- Say: -->');
  await compose('秘密');
  await editor.add('More', 'The takeaway');
  await editor.add('More', 'The takeaway');
  const source = await editor.source();
  expect(source).toContain('produce a\n```\n副本\n\n<!-- Say:秘密 -->');
  expect(source.match(/Takeaway/g)).toHaveLength(1);
});

test('each tab keeps its own editor, which stores a lesson again that the other has deleted', async ({
  simulator,
  page,
}) => {
  const editor = await newLesson(simulator);
  const other = new SimulatorPage(await page.context().newPage());
  await newLesson(other);
  await page.reload();
  await editor.saved();

  await other.open('#/teach');
  const remove = other.page.getByRole('button', { name: 'Delete' });
  await remove.first().click();
  await expect(remove).toHaveCount(1);
  await page.evaluate(() => dispatchEvent(new Event('focus')));
  await simulator.idle();
  await editor.type('Still here.');
  await page.reload();
  await expect(editor.line('Still here.')).toBeVisible();
  await other.page.reload();
  await expect(remove).toHaveCount(2);
  await other.page.close();
});
