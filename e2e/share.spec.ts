import { violationsInBothThemes } from './axe';
import { emptyProfile } from './blank-page';
import { sharedLink } from './shared-link';
import { expect, test } from './simulator-page';

test('a built-in scenario opens from the link to its article, and leads back to it', async ({
  simulator,
}) => {
  const { page } = simulator;
  await simulator.open('#/kafka/slow-follower/38?view=space-time');
  const link = await sharedLink(page);
  expect(link).toMatch(/\/learn\/slow-follower\/#38\?view=space-time$/);
  await page.goto(link);
  await simulator.idle();
  await simulator.expectHash('#/kafka/slow-follower/38?view=space-time');

  await simulator.open('#/kafka/watermark-goes-back/latest%3F');
  await page.getByTestId('more').click();
  await page.getByRole('link', { name: 'Read as an article' }).click();
  await expect(page.locator('section:target')).toHaveId('step-latest%3F');
  await expect(page.locator('section:target')).toBeInViewport();
});

test('a sandbox run opens from its link in an empty profile, paused at the same moment', async ({
  simulator,
}) => {
  const { page } = simulator;
  await simulator.open('#/sandbox');
  await simulator.stage.getByRole('button', { name: /^Broker 2/ }).press('Enter');
  await page.getByRole('menuitem', { name: /^Crash/ }).click();
  await expect(page).toHaveURL(/#\/run\//);
  const link = await sharedLink(page);
  await page.getByRole('button', { name: 'Share' }).click();
  await expect(page.getByLabel('Link to this frame')).toBeFocused();
  expect(await violationsInBothThemes(page, { within: 'dialog' })).toEqual([]);
  // A reload removes the focus ring from the stage.
  await simulator.idle();
  await page.reload();
  await simulator.idle();

  const [frame, stage] = [await simulator.frame(), await simulator.stageContents()];

  await emptyProfile(page);
  for (let visit = 0; visit < 2; visit += 1) {
    await goTo(page, link);
    await expect(page).toHaveURL(/#\/run\/[\w-]+\/\d+$/);
    await simulator.idle();
    expect(await simulator.frame()).toBe(frame);
    expect(await simulator.stageContents()).toEqual(stage);
    await expect(page.getByTestId('failure')).toBeHidden();
  }
  await expect((await simulator.openWork()).getByRole('button', { name: /^Delete / })).toHaveCount(
    1,
  );
  await goTo(page, link.slice(0, -30));
  await expect(page.getByTestId('failure')).toContainText('This link is incomplete');
});
