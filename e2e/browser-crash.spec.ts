import { startBrowserProcess } from './browser-process';
import { doHomework, homeworkHash } from './homework';
import { branchWith, expect, test } from './simulator-page';

// A trace cannot be written by a browser that is killed.
test.use({ trace: 'off' });

test('killing the browser keeps the run', async ({ baseURL, launchOptions }, info) => {
  const profile = info.outputPath('profile');
  const first = await startBrowserProcess(profile, launchOptions);
  const page = await first.open(baseURL ?? '');
  await branchWith(page, 'kept');
  const [title, frame] = [await page.title.innerText(), await page.frame()];
  await first.kill();
  const second = await startBrowserProcess(profile, launchOptions);
  const again = await second.open(baseURL ?? '');
  await again.resume();
  await expect(again.title).toHaveText(title);
  expect(await again.frame()).toBe(frame);
  await second.kill();
});

test('killing the browser right after “Solved” keeps the homework', async ({
  baseURL,
  launchOptions,
}, info) => {
  const url = `${baseURL ?? ''}${await homeworkHash()}`;
  for (const isFirstVisit of [true, false]) {
    const browser = await startBrowserProcess(info.outputPath('profile'), launchOptions);
    try {
      const { page } = await browser.open(url);
      if (isFirstVisit) {
        await doHomework(page);
        // A locator would poll more slowly, and give the browser time to write.
        await page.waitForFunction(() => document.body.innerText.includes('✓ Solved'));
      } else await expect(page.getByRole('main')).toContainText(/Working as Ana.*✓ Solved/s);
    } finally {
      await browser.kill();
    }
  }
});

test('killing the browser as a goal is met keeps the goal, and the sandbox that followed an undo', async ({
  baseURL,
  launchOptions,
}, info) => {
  for (const isFirstVisit of [true, false]) {
    const browser = await startBrowserProcess(info.outputPath('profile'), launchOptions);
    try {
      const { page } = await browser.open(`${baseURL ?? ''}#/sandbox`);
      await page.setViewportSize({ width: 1280, height: 800 });
      const button = (name: string | RegExp) => page.getByRole('button', { name });
      if (isFirstVisit) {
        await button('Pause broker 3').click();
        await button(/^Undo: /).click();
        await button('Crash broker 2').click();
        await page.waitForFunction(() =>
          document.querySelector('[data-testid="goals"]')?.textContent.includes('Goal met: Stall'),
        );
      } else {
        await expect(button('Restart broker 2')).toBeVisible();
        await button(/^Goal \d of/).click();
        await expect(
          page.getByRole('menuitem', { name: 'Goal met: Stall the watermark' }),
        ).toBeVisible();
      }
    } finally {
      await browser.kill();
    }
  }
});
