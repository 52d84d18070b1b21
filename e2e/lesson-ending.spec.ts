import { boxOf } from './box-of';
import { violationsInBothThemes } from './axe';
import { savedFile } from './saved-file';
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
  const editor = page.getByTestId('editor');
  const button = (name: string) => editor.getByRole('button', { name, exact: true });

  await page.setViewportSize({ width: 1366, height: 768 });
  await simulator.open('#/sandbox/cluster');
  await expect(simulator.caption).toContainText('is committed');
  await crash(simulator, 1);
  await expect(simulator.caption).toContainText('The high watermark has stalled');
  await simulator.stepButton('Continue').click();
  await expect(simulator.caption).toContainText('is elected leader');
  await simulator.more('Turn into a lesson');
  await expect(editor.getByRole('button', { name: /crashes/ })).toBeVisible();
  await editor.getByRole('button', { name: /Election/ }).click();
  await expect(editor.getByLabel('Caption')).toHaveValue(/is elected leader in epoch 1/);

  await button('Add a prediction').click();
  await button('Add').click();
  await button('Add a choice').click();
  await expect(editor.getByLabel('New choice')).toBeFocused();
  await button('Add').click();
  await expect(editor.getByTestId('editor-question').getByRole('listitem')).toHaveCount(4);

  await button('Ending').click();
  await editor.getByLabel('Takeaway').fill('Leadership moves once the broker is fenced.');
  await button('Make this state the goal').click();
  await expect(editor.getByTestId('editor-goal')).toContainText('is the leader');
  await expect(editor.getByLabel('Solution')).toHaveValue('Crash broker 1.');
  // A button that is half under the sticky footer would count as a target that is too small.
  await editor.locator('.content').evaluate((node) => (node.scrollTop = node.scrollHeight));
  expect(await violationsInBothThemes(page)).toEqual([]);
  await button('Details').click();
  const file = await savedFile(page, () => button('Download as JSON').click());
  // The challenge starts at the last step before the crash, which is the first commit.
  expect(JSON.parse(file)).toMatchObject({ conclusion: { challenge: { from: 'step-1' } } });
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
  const editor = page.getByTestId('editor');
  const button = (name: string) => editor.getByRole('button', { name, exact: true });
  const choice = (name: string) => simulator.stepButton(name);
  await simulator.open('#/library');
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
  await button('Ending').click();
  await editor.getByLabel('Takeaway').fill('Followers pull.');
  await button('Make this state the goal').click();
  await expect(editor.getByRole('alert')).toContainText('Move the playhead');
  await editor.getByLabel('State to reach').selectOption({ index: 3 });
  await expect(simulator.captionText).toContainText('A fetch.');
  await choice('Next').click();
  await expect(page.getByTestId('conclusion')).toContainText('Followers pull.');
  await expect(choice('Finish')).toBeVisible();
  await button('Make this state the goal').click();
  await choice('Try the challenge').click();
  await expect(page.getByTestId('checklist')).toContainText('The high watermark is 1');
  await page.getByRole('button', { name: 'fetch_followers_once()' }).click();
  await expect(page.getByTestId('conclusion')).toContainText('Solved');
});

test('dragging the playhead through a lesson does not finish it @rest', async ({
  page,
  simulator,
}) => {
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
