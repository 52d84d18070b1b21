import { violationsInBothThemes } from './axe';
import { isFullScreen } from './shared-page';
import { expect, test, type SimulatorPage } from './simulator-page';

const PAGES = [
  ['#/kips', 'What each KIP changed'],
  ['#/versus', 'MiniKafka versus Kafka'],
  ['#/questions', 'Questions'],
  ['#/fidelity', 'How accurate is this?'],
] as const;
const URLS = [...PAGES.map(([hash]) => hash), '#/recap', '#/kips/lost-record'];

/** Opens a reference page and waits for all of it. */
async function read(simulator: SimulatorPage, hash: string): Promise<void> {
  await simulator.open(hash);
  await expect(simulator.page.getByRole('heading', { level: 1 })).toBeVisible();
  await expect(simulator.page.locator('main').getByRole('link').first()).toBeVisible();
  await simulator.idle();
}

test('each reference page opens by URL and by link, is accessible, and Back returns to the frame', async ({
  simulator,
  page,
}) => {
  const heading = page.getByRole('heading', { level: 1 });
  for (const [hash, title] of PAGES) {
    await read(simulator, hash);
    await expect(heading).toHaveText(title);
    await expect(page).toHaveTitle(`${title} · isrscope`);
    expect(await violationsInBothThemes(page), hash).toEqual([]);
  }
  await read(simulator, '#/recap');
  expect(await violationsInBothThemes(page), 'recap').toEqual([]);
  await simulator.open('#/kafka/slow-follower/proposed');
  const frame = await simulator.frame();
  for (const [hash, title] of PAGES) {
    await (await simulator.openReference()).getByRole('link', { name: title, exact: true }).click();
    await expect(heading).toHaveText(title);
    await expect(heading).toBeFocused();
    expect(new URL(page.url()).hash).toBe(hash);
    await page.goBack();
    await expect(heading).toHaveText('Look something up');
    await page.goBack();
    await expect(heading).toContainText('Learn');
    await page.goBack();
    await expect(simulator.title).toContainText('A lagging follower is removed');
    await simulator.idle();
    expect(await simulator.frame()).toBe(frame);
  }
});

test('reference pages lead to runs and back', async ({ simulator, page, browserName }) => {
  await test.step('c opens the comparisons, and Back returns', async () => {
    await simulator.open('#/kafka/slow-follower/proposed');
    await simulator.page.keyboard.press('c');
    await expect(simulator.page.getByRole('heading', { level: 1 })).toHaveText(
      'What each KIP changed',
    );
    await simulator.page.goBack();
    await simulator.idle();
    await expect(simulator.title).toContainText('A lagging follower is removed');
  });

  await test.step('arrow keys do not move the run behind them', async () => {
    await simulator.open('#/kafka/slow-follower/proposed');
    const frame = await simulator.frame();
    await simulator.page.evaluate(() => {
      location.hash = '#/questions';
    });
    await expect(simulator.page.getByRole('heading', { level: 1 })).toHaveText('Questions');
    await simulator.press('ArrowRight', 3);
    await simulator.press('?');
    await expect(simulator.page.getByRole('dialog', { name: 'Keyboard shortcuts' })).toBeVisible();
    await simulator.page.keyboard.press('Escape');
    await simulator.page.getByRole('link', { name: 'Back to' }).click();
    await simulator.idle();
    expect(await simulator.frame()).toBe(frame);
  });

  await test.step('a question’s link opens its step, and Back returns to the question', async () => {
    await read(simulator, '#/questions');
    const article = page
      .getByRole('article')
      .filter({ hasText: 'How do the brokers find out about the change?' });
    const link = article.getByRole('link', {
      name: 'A lagging follower is removed from the ISR, step “High watermark jumps to 3”',
    });
    await link.click();
    await simulator.idle();
    await expect(simulator.title).toContainText('A lagging follower is removed');
    await expect(simulator.captionText).toContainText('The controller’s response arrives');
    await page.goBack();
    await expect(link).toBeFocused();
    await expect(link).toBeInViewport();
  });

  await test.step('a section of a page has a URL', async () => {
    await simulator.open('#/fidelity/left-out');
    const heading = simulator.page.getByRole('heading', { name: 'Left out' });
    await expect(heading).toBeFocused();
    await expect(heading).toBeInViewport();
  });

  await test.step('a comparison’s presentation takes the top bar away, and returns it', async () => {
    await read(simulator, '#/kips/lost-record');
    await page.getByRole('button', { name: 'Present' }).click();
    await expect(page.getByRole('banner')).toBeHidden();
    await expect.poll(() => isFullScreen(page)).toBe(browserName !== 'firefox');
    await page.keyboard.press('Escape');
    await expect(page.getByRole('banner')).toBeVisible();
    // The next step resizes the window, which fails until it has left full screen.
    await expect.poll(() => isFullScreen(page)).toBe(false);
  });

  await test.step('on a phone nothing is cut off sideways, and both stages are there', async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    for (const hash of URLS) {
      await read(simulator, hash);
      const overflow = await page
        .locator('main')
        .evaluate((main) => main.scrollWidth - main.clientWidth);
      expect(overflow, hash).toBeLessThanOrEqual(0);
      await expect(page.getByRole('banner').getByRole('link', { name: 'Learn' })).toBeInViewport({
        ratio: 1,
      });
      const small = await page
        .locator('button:visible')
        .evaluateAll((buttons) =>
          buttons.filter((button) => button.getBoundingClientRect().height < 43.5).map(String),
        );
      expect(small, hash).toEqual([]);
    }
    await expect(page.getByTestId('compared')).toHaveCount(2);
    await simulator.open('#/kafka/slow-follower/proposed');
    await (
      await simulator.openReference()
    )
      .getByRole('link', { name: 'Questions', exact: true })
      .click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Questions');
  });
});
