import { expect, type Page } from '@playwright/test';
import { test } from './base-test';
import { reduceMotionInFirefox } from './motion';
import { audienceCaption } from './presentation';

const DESIGN = '#design-3-1-stored-2-clean-controller-epochs-on-cut-off-leader';
const LANGUAGES = [
  {
    tag: 'en',
    folder: '',
    locale: 'zh-CN',
    sandbox: 'Open in the sandbox',
    slide: 'Put on a slide',
    present: 'Present',
    choice: /reached: the leader/,
    result: /is gone/,
  },
  {
    tag: 'zh',
    folder: 'zh/',
    locale: 'en-US',
    sandbox: '在沙盒中打开',
    slide: '放到幻灯片上',
    present: '演示',
    choice: /已保存”：leader/,
    result: /没了/,
  },
];

const figure = (page: Page) => page.locator('[data-essay=""]');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function openDesign(page: Page, folder = ''): Promise<void> {
  await page.goto(`/${folder}learn/invent/${DESIGN}`);
  await expect(figure(page)).toHaveAttribute('data-state', 'live');
  await expect(figure(page).locator('[aria-busy="true"]')).toHaveCount(0);
}

test.use({ serviceWorkers: 'block', viewport: { width: 1280, height: 720 } });

for (const { tag, folder, locale, ...words } of LANGUAGES) {
  test.describe(`the essay in ${tag}, in a browser that prefers ${locale}`, () => {
    test.use({ locale, contextOptions: { reducedMotion: 'no-preference' } });

    test('a design runs in the sandbox, and Back returns to it', async ({ page }) => {
      await openDesign(page, folder);
      await page.evaluate(() => {
        location.hash = 'elsewhere';
      });
      await button(page, words.sandbox).click();
      await expect(page.getByTestId('scoreboard')).toContainText(/[1-9]/);
      await page.goBack();
      await expect(page).toHaveURL(`/${folder}learn/invent/${DESIGN}`);
      await expect(page.locator('[name="design-acks"][value="1"]')).toBeChecked();
    });

    test('a design becomes a talk that ends on the day’s outcome', async ({
      page,
      browserName,
    }) => {
      if (browserName === 'firefox') await reduceMotionInFirefox(page.context());
      else await page.emulateMedia({ reducedMotion: 'reduce' });
      await openDesign(page, folder);
      const days = await figure(page).getByTestId('days').getByRole('button').allInnerTexts();
      await button(page, words.slide).click();
      await expect(page.getByTestId('playlist-title')).toBeVisible();
      await button(page, words.present).last().click();
      // The talk's page has miniatures of its slides.
      await expect(page.getByTestId('playlist-title')).toBeHidden();
      const slide = page.getByTestId('slide');
      await expect(slide).toBeVisible();
      await page.keyboard.press('PageDown');
      await expect(slide).toContainText(words.choice);
      await page.keyboard.press('PageDown');
      await page.keyboard.press('PageDown');
      await expect(audienceCaption(page)).toContainText(/three orders|三个订单/);
      while (await audienceCaption(page).filter({ hasNotText: words.result }).isVisible()) {
        const caption = await audienceCaption(page).textContent();
        await page.keyboard.press('PageDown');
        await expect(audienceCaption(page)).not.toHaveText(caption ?? '');
      }
      await expect(audienceCaption(page)).toContainText(words.result);
      for (const part of [days.slice(0, 5), days.slice(5)]) {
        await page.keyboard.press('PageDown');
        await expect(slide.getByRole('listitem')).toHaveText(
          part.map((day) => new RegExp(day.replace(/\s+/g, '[:：]? ?'))),
        );
      }
      await page.keyboard.press('PageDown');
      await expect(slide.getByRole('link')).toHaveAttribute(
        'href',
        new RegExp(`/${folder}learn/invent/${DESIGN}$`),
      );
    });
  });
}

test('a design’s talk can be kept', async ({ page }) => {
  await openDesign(page);
  await button(page, 'Put on a slide').click();
  await button(page, 'Save in this browser').click();
  await expect(page).toHaveURL(/#\/kafka\/my-/);
  await expect(page.getByTestId('title')).toHaveText('My design: The leader is cut off');
});

test('a link is copied, or else shown to be copied, and nothing moves', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 720 });
  await openDesign(page);
  // Only a local page, such as this one, adds a warning below the figure's last line.
  const height = () =>
    figure(page).evaluate((element) => {
      const warning = element.querySelector('[role="note"]')?.getBoundingClientRect();
      return Math.round(element.getBoundingClientRect().height - (warning?.height ?? 0));
    });
  const before = await height();
  const copied = await page.evaluateHandle(() => {
    const texts: string[] = [];
    navigator.clipboard.writeText = (text) =>
      texts.push(text) === 1 ? Promise.resolve() : Promise.reject(new Error('denied'));
    return texts;
  });
  await button(page, 'Copy link').click();
  await expect(figure(page)).toContainText('The link to this design was copied.');
  await expect(figure(page).getByRole('note')).toContainText('only on this computer');
  expect(await copied.jsonValue()).toEqual([page.url()]);
  expect(await height()).toBe(before);

  await button(page, 'Copy link').click();
  const field = page.getByLabel('Copy this link:');
  await expect(field).toHaveValue(page.url());
  await expect(field).toBeFocused();
  expect(await height()).toBe(before);
  await figure(page).getByRole('button', { name: 'Back to Kafka’s design' }).click();
  await expect(field).toBeHidden();
});

test('a failure is shown, and a design that Kafka rejects cannot be opened', async ({
  page,
  browserName,
}) => {
  await openDesign(page);
  await page.workers()[0]?.evaluate(() => Reflect.deleteProperty(globalThis, 'CompressionStream'));
  await button(page, 'Put on a slide').click();
  await expect(page.getByRole('alert').filter({ hasText: 'could not be opened' })).toBeVisible();

  await figure(page).getByRole('radio', { name: 'recognized' }).press('Space');
  await expect(button(page, 'Open in the sandbox')).toBeDisabled();
  await expect(button(page, 'Put on a slide')).toBeDisabled();
});
