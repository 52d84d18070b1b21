import { readFileSync } from 'node:fs';
import { PNG } from 'pngjs';
import { SLIDE_PICTURE_BYTES_MAX } from '#base/limits';
import { readShareCode } from '#documents/files/share-code';
import { violations, violationsInBothThemes } from './axe';
import { editorOf } from './editor';
import { audienceCaption } from './presentation';
import { refuseFullScreen } from './refuse-full-screen';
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

test('the stage and the buttons write a lesson', async ({ simulator, page }) => {
  await refuseFullScreen(page);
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
  await editor.add('More', /another lesson/);
  await page.getByRole('dialog').getByRole('button', { name: 'Log truncation' }).click();
  for (const name of [/^4\. /, /^2\. /])
    await page.getByRole('dialog').getByRole('button', { name }).click();
  expect(await violations(page, { within: 'dialog' })).toEqual([]);
  await page.getByRole('button', { name: 'Add these 3 steps' }).click();
  const labels = readFileSync('src/content/course/log-truncation.md', 'utf8').match(
    /(?<=\{#).*(?=\})/g,
  );
  for (const line of ['log-truncation', `from: ${labels?.[1]}`, `to: ${labels?.[3]}`])
    await expect(editor.line(line)).toBeVisible();
  await editor.saved();
  await expect(editor.message).toHaveText('What you do on the stage is written at the cursor.');
  expect(await violationsInBothThemes(page, { within: '[data-testid="editor"]' })).toEqual([]);

  await test.step('a presentation that ends at an included step returns to the document', async () => {
    await page.getByRole('button', { name: 'Present', exact: true }).click();
    await expect(audienceCaption(page)).toBeVisible();
    await simulator.idle();
    await page.keyboard.press('p');
    await expect(editor.text).toBeVisible();
  });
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

  await test.step('Share leads to a mistake, and its link waits for what has just been typed', async () => {
    await editor.type('\ncrahs 2');
    await page.getByRole('button', { name: 'Share' }).click();
    const dialog = page.getByRole('dialog', { name: 'Correct the text before you share it' });
    await dialog.getByRole('button', { name: /^Go to line/ }).click();
    await expect(editor.text).toBeFocused();
    await page.keyboard.press('Shift+Home');
    await page.keyboard.insertText('crash 3');
    const { text } = await readShareCode((await sharedLink(page)).replace(/.*\//, ''));
    expect(text).toContain('"type":"crash","node":3');
    await editor.line('crash 3').click();
  });

  await test.step('a text with a mistake survives a reload', async () => {
    await editor.type('\n崩溃 2');
    await page.reload();
    await expect(editor.message).toContainText('“崩溃” is not a command');
    await page.keyboard.press('ControlOrMeta+Home');
    await expect(editor.panel.locator('.reason')).toContainText('“崩溃” is not a command');
  });
});

test('keys and an input method write where the author means, and a takeaway is added once', async ({
  simulator,
  page,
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
  await editor.button('Add: Step').click();
  await page.keyboard.type('Next\nAt once.');
  await editor.saved();
  await simulator.timeline.focus();
  await page.keyboard.type('Sub');
  await editor.add('More', 'The takeaway');
  await editor.add('More', 'The takeaway');
  const source = await editor.source();
  expect(source).toContain('produce a\n```\n副本\n\n<!-- Say:秘密 -->');
  expect(source).toContain('## Next\nAt once.Sub');
  expect(source.match(/Takeaway/g)).toHaveLength(1);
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
    const canvas = new OffscreenCanvas(300, 200);
    canvas.getContext('2d')?.fillRect(0, 0, 90, 90);
    const clipboardData = new DataTransfer();
    clipboardData.items.add(
      new File([await canvas.convertToBlob()], 'a.png', { type: 'image/png' }),
    );
    text.dispatchEvent(
      new ClipboardEvent('paste', { bubbles: true, composed: true, clipboardData }),
    );
  });
  await expect(editor.line(/^\[picture-1\]: picture, \d+ kB$/)).toBeVisible();
  await editor.type('A black square');
  await expect(
    page.getByTestId('slide').getByRole('img', { name: 'A black square' }),
  ).toBeVisible();

  await other.page.keyboard.insertText('From the other tab.');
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
  const url = await page.evaluate(() =>
    Object.assign(document.createElement('canvas'), { width: 2400, height: 600 }).toDataURL(
      'image/jpeg',
    ),
  );
  await choose(Buffer.concat([exif, bytesOf(url).subarray(2)]));
  const image = page.getByTestId('slide').locator('img');
  await expect(image).toHaveJSProperty('naturalWidth', 480);
  await expect(image).toHaveJSProperty('naturalHeight', 1920);
  const stored = (await editor.source()).match(/data:.*/g) ?? [];
  expect(stored.map((data) => bytesOf(data).includes('Exif'))).toEqual([false]);

  await test.step('each further picture gets a name of its own', async () => {
    for (const number of [2, 3]) {
      await editor.add('Add: Step');
      await choose(PNG.sync.write(new PNG({ width: number, height: 1 })));
      await expect(image).toHaveJSProperty('naturalWidth', number);
    }
    expect((await editor.source()).match(/^\[picture-\d\]/gm)).toEqual(
      [1, 2, 3].map((number) => `[picture-${number}]`),
    );
  });
});

test('a text that the browser cannot store is offered as a file, and the page asks before it is left', async ({
  simulator,
  page,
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
