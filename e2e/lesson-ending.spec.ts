import { boxOf } from './box-of';
import { violationsInBothThemes } from './axe';
import { editorOf } from './editor';
import { sharedLink } from './shared-link';
import { expect, SimulatorPage, test } from './simulator-page';

async function crash({ page, stage }: SimulatorPage, broker: number): Promise<void> {
  await stage
    .getByRole('button', { name: new RegExp(`^Broker ${broker}`) })
    .first()
    .press('Enter');
  await page.getByRole('menuitem', { name: `Crash broker ${broker}` }).click();
}

test('live play in a cluster becomes a lesson whose challenge a learner solves', async ({
  simulator,
  page,
  browser,
}) => {
  const editor = editorOf(simulator);

  await page.setViewportSize({ width: 1366, height: 768 });
  await simulator.open('#/sandbox/cluster');
  await expect(simulator.caption).toContainText('is committed');
  await crash(simulator, 1);
  await expect(simulator.caption).toContainText('The high watermark has stalled');
  await simulator.stepButton('Continue').click();
  await expect(simulator.caption).toContainText('is elected leader');
  await simulator.more('Turn into a lesson');
  await editor.saved();
  await page.keyboard.press('ControlOrMeta+End');
  await expect(editor.line(/is elected leader in epoch 1/)).toBeVisible();
  await editor.add('More', 'The takeaway');
  await editor.type('Leadership moves once the broker is fenced.');
  await editor.add('More', /challenge/);
  expect(await violationsInBothThemes(page)).toEqual([]);
  // The challenge starts at the last step before the crash, which is the first commit.
  expect(await editor.source()).toMatch(/^from: first-commit$[^]*^solution:\s+(- )?crash 1$/m);
  const link = await sharedLink(page);

  const learner = new SimulatorPage(await browser.newPage());
  const choose = (name: string) => learner.stepButton(name).click();
  const conclusion = learner.page.getByTestId('conclusion');
  await learner.page.goto(link);
  await learner.idle();
  await learner.press('End');
  await choose('Next');
  await choose('Try the challenge');
  await expect(learner.page.getByTestId('checklist')).toContainText('is the leader');
  await choose('Back');
  await expect(conclusion).toContainText('Leadership moves');
  await choose('Try the challenge');
  await expect(conclusion).toContainText('Challenge:');
  await crash(learner, 2);
  await choose('Run the clock');
  await expect(conclusion).toContainText('because');
  for (const name of ['Show a hint', 'Show the solution'])
    await conclusion.getByRole('button', { name }).click();
  await expect(learner.page.getByTestId('hint')).toContainText(/start broker 2/i);
  await expect(conclusion).toBeInViewport({ ratio: 1 });
  await choose('Try again');
  await learner.idle();
  await crash(learner, 1);
  await choose('Run the clock');
  await expect(conclusion).toContainText('Solved');
  await choose('Finish');
  await expect(learner.page.getByTestId('library')).toBeVisible();
  await learner.page.close();
});

test('a MiniKafka lesson ends on its takeaway, and then gets a challenge', async ({
  simulator,
  page,
}) => {
  const editor = editorOf(simulator);
  const choice = (name: string) => simulator.stepButton(name);
  await simulator.open('#/work');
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
  const buffer = Buffer.from(JSON.stringify(lesson));
  await page
    .locator('input[type=file]')
    .first()
    .setInputFiles({ name: 'pull.lesson.json', mimeType: 'application/json', buffer });
  await expect(simulator.captionText).toContainText('The logs are empty.');
  await simulator.more('Edit lesson');
  await editor.saved();
  await editor.add('More', /challenge/);
  await expect(page.getByTestId('message')).toContainText('Move the cursor');
  await editor.add('More', 'The takeaway');
  await editor.type('Followers pull.');
  await expect(simulator.captionText).toContainText('A fetch.');
  await choice('Next').click();
  await expect(page.getByTestId('conclusion')).toContainText('Followers pull.');
  await expect(choice('Finish')).toBeVisible();
  await editor.add('More', /challenge/);
  await editor.button('Done').click();
  await choice('Try the challenge').click();
  await expect(page.getByTestId('checklist')).toContainText('The high watermark is 1');
  await page.getByRole('button', { name: 'fetch_followers_once()' }).click();
  await expect(page.getByTestId('conclusion')).toContainText('Solved');
});

test('dragging the playhead through a lesson does not finish it', async ({ page, simulator }) => {
  await simulator.open('#/kafka/how-a-record-is-committed/0');
  const { x, y, width, height } = await boxOf(simulator.timeline);
  await page.mouse.move(x + 1, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width + 20, y + height / 2, { steps: 100 });
  await page.mouse.up();
  await expect(simulator.stepButton('Try it')).toBeVisible();
  await simulator.open('#/recap');
  await expect(page.getByTestId('recap-lessons').locator('> *').nth(1)).toContainText(
    'Not finished',
  );
});
