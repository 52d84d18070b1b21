import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { violationsInBothThemes } from './axe';
import { audienceCaption } from './presentation';
import { expectSuccess, record } from './recorder';
import { savedFile } from './saved-file';
import { sharedLink } from './shared-link';
import { expect, SimulatorPage, test } from './simulator-page';

const CAPTION = 'The <b>leader</b> is gone & nobody knows yet.';

test('a lesson is written, reloaded, shared, presented and carried by a playlist link', async ({
  simulator,
  browser,
}) => {
  const { page } = simulator;
  const editor = page.getByTestId('editor');
  const button = (name: string) => editor.getByRole('button', { name, exact: true });
  await simulator.open('#/kafka/leader-failover/0');
  await simulator.more('Edit a copy');
  const steps = editor.getByTestId('editor-steps').locator('> li');
  await expect(editor.getByLabel('Caption')).toBeVisible();
  const count = await steps.count();
  for (let event = 0; event < 3; event += 1) {
    await button('Next event').click();
    await simulator.idle();
  }
  await button('Mark a step here').click();
  await expect(steps).toHaveCount(count + 1);
  await expect(editor.getByLabel('Caption')).toBeFocused();
  await page.keyboard.type(CAPTION);
  await expect(simulator.captionText).toContainText(CAPTION);
  await button('Add a prediction').click();
  await editor.getByLabel('Ask about').selectOption('The high watermark');
  await button('Add').click();
  const question = editor.getByTestId('editor-question');
  await expect(question).toContainText('Right, according to the model');
  await button('Undo').click();
  await expect(question).toBeHidden();
  await button('Redo').click();
  await expect(question).toBeVisible();
  await simulator.idle();

  await page.reload();
  await expect(editor.getByLabel('Caption')).toHaveValue(CAPTION);
  await button('Details').click();
  await editor.getByLabel('Title').fill('My failover');
  const file = await savedFile(page, () => button('Download as JSON').click());
  expect(JSON.parse(file)).toMatchObject({ format: 'isrscope-lesson/6', title: 'My failover' });
  await button('Done').click();

  const student = new SimulatorPage(await browser.newPage());
  const lessonLink = await sharedLink(page);
  await student.page.goto(lessonLink);
  await expect(student.title).toHaveText('My failover');
  // The author's playhead is past the prediction, which the student must still be asked.
  await student.idle();
  expect(await student.frame()).toBe(0);
  await student.page.goto(`${lessonLink}/${await simulator.frame()}`);
  await expect(student.captionText).toContainText(CAPTION);
  expect(await student.frame()).toBe(await simulator.frame());
  await student.page.keyboard.press('p');
  await expect(audienceCaption(student.page)).toContainText('<b>leader</b>');
  await student.page.close();

  await simulator.open('#/teach');
  const own = page.getByTestId('my-lessons');
  await expect(own).toContainText('My failover');
  await simulator.open('#/playlists');
  await page.getByRole('button', { name: 'New talk' }).click();
  await page.getByRole('checkbox').first().check();
  await page.getByRole('button', { name: 'Add selected steps' }).click();
  await page.evaluate(() => {
    navigator.clipboard.writeText = () => Promise.reject(new Error('denied'));
  });
  await page.getByRole('button', { name: /^Copy (the )?link/ }).click();
  const link = await page.getByLabel(/^Link (of|to) this talk/).inputValue();

  const recipient = new SimulatorPage(await browser.newPage());
  await recipient.page.goto(link);
  await expect(recipient.page.getByTestId('playlist-items')).toContainText('My failover');
  await recipient.page.close();
});

test('the text of a lesson file stays text in the page, the captions and the gallery', async ({
  simulator,
  browserName,
}, testInfo) => {
  test.skip(browserName !== 'chromium', 'the recorder brings its own Chromium');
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
  await simulator.open('#/library');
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
  test.skip(browserName !== 'chromium', 'the recorder brings its own Chromium');
  const { page } = simulator;
  const editor = page.getByTestId('editor');
  await simulator.open('#/sandbox');
  await expect.poll(() => simulator.frame()).toBeGreaterThan(8);
  await simulator.more('Turn into a lesson');
  await expect(editor).toBeVisible();
  await simulator.press('End');
  await simulator.stage.getByRole('button', { name: /^Broker 2/ }).press('Enter');
  await page.getByRole('menuitem', { name: /^Crash/ }).click();
  await expect(page.locator('[role="status"][data-testid="message"]')).toContainText(
    'added to the lesson',
  );
  await editor.getByRole('button', { name: 'Mark a step here' }).click();
  await editor.getByLabel('Caption').fill('Broker 2 is gone.');
  await expect(simulator.captionText).toContainText('Broker 2 is gone.');
  const linkFromEditor = await sharedLink(page);
  await editor.getByRole('button', { name: 'Done', exact: true }).click();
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

test('the editor is accessible, and stays open over a reload @rest', async ({
  simulator,
  page,
}) => {
  const editor = page.getByTestId('editor');
  const button = (name: string) => editor.getByRole('button', { name, exact: true });
  await simulator.open('#/kafka/leader-failover/3');
  await simulator.more('Edit a copy');
  await button('Mark a step here').click();
  await expect(editor.getByLabel('Caption')).toBeFocused();
  await page.keyboard.type('Mine.');
  await expect(simulator.captionText).toContainText('Mine.');
  const subject = editor.getByTestId('editor-subject');
  await subject.locator('summary').press('Enter');
  await subject.getByLabel('Heartbeats').press('Space');
  await expect(subject.locator('summary')).toHaveText('Subject of the picture: Heartbeats');
  await button('Add a prediction').click();
  await editor.getByLabel('Ask about').selectOption('The high watermark');
  await button('Add').click();
  await expect(editor.getByTestId('editor-question')).toBeVisible();
  await simulator.idle();
  // A step that is half under the sticky footer would count as a target that is too small.
  await editor
    .getByTestId('editor-steps')
    .locator('> li')
    .last()
    .evaluate((step) => {
      step.scrollIntoView({ block: 'start' });
    });
  expect(await violationsInBothThemes(page)).toEqual([]);
  await page.reload();
  await expect(editor.getByLabel('Caption')).toHaveValue('Mine.');
});

test('a tab of the editor opens at its top', async ({ simulator, page }) => {
  await page.setViewportSize({ width: 1280, height: 560 });
  await simulator.open('#/kafka/leader-failover/0');
  await simulator.more('Edit a copy');
  const editor = page.getByTestId('editor');
  const scrolled = () => editor.locator('.content').evaluate(({ scrollTop }) => scrollTop);
  await editor.getByTestId('editor-steps').locator('> li').last().scrollIntoViewIfNeeded();
  expect(await scrolled()).toBeGreaterThan(0);
  await editor.getByRole('button', { name: 'Ending', exact: true }).click();
  await expect.poll(scrolled).toBe(0);
});
