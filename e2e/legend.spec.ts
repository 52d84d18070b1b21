import { violations } from './axe';
import { openPresenterWindow, present } from './presentation';
import { expect, test } from './simulator-page';

const LESSON = '#/kafka/follower-leaves-the-isr/14';
const STAGES = {
  'the home page': '#/',
  'a lesson': LESSON,
  'the cluster view': '#/kafka/one-crash-many-partitions/5',
  'a comparison': '#/kips/lost-record',
  'the log reader': '#/logs/example',
  'an embed': `?embed=1${LESSON}`,
  'a presentation': null,
};

for (const width of [1366, 320]) {
  for (const [name, url] of Object.entries(STAGES)) {
    test(`at ${width} px the legend is one click from ${name}`, async ({ simulator, page }) => {
      await page.setViewportSize({ width, height: 768 });
      if (url === null) await present(simulator, LESSON);
      else await page.goto(`./${url}`);
      const button = page.getByRole('button', { name: 'Legend' });
      await button.click();
      const legend = page.getByRole('dialog', { name: 'Legend' });
      await expect(legend).toContainText(
        name === 'the cluster view' ? 'A replica in the ISR' : 'The in-sync replicas',
      );
      if (url === LESSON) expect(await violations(page)).toEqual([]);
      await page.keyboard.press('Escape');
      await expect(legend).toBeHidden();
      await expect(button).toBeFocused();
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(
        width,
      );
    });
  }
}

test('the legend lists only what is on the stage', async ({ simulator, page }) => {
  const legend = page.getByRole('dialog', { name: 'Legend' });
  const marks = [
    'A request to or from the controller',
    'A hexagon is',
    'only in the direction',
    'in-sync replicas',
  ];
  for (const [frame, listed] of [
    ['leader-and-followers/5', []],
    ['deposed-leader-is-fenced/37', marks],
  ] as const) {
    await simulator.open(`#/kafka/${frame}`);
    await page.getByRole('button', { name: 'Legend' }).click();
    await expect(legend).toContainText('A follower’s fetch.');
    const text = await legend.innerText();
    expect(marks.filter((words) => text.includes(words))).toEqual(listed);
    expect(text).not.toContain('A disk');
    await page.keyboard.press('Escape');
  }
});

test('the legend does not call a link disconnected that works one way', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/kafka/lost-alter-partition-response/24');
  await page.getByRole('button', { name: 'Legend' }).click();
  const legend = page.getByRole('dialog', { name: 'Legend' });
  await expect(legend).toContainText('only in the direction');
  await expect(legend).not.toContainText('A disconnected link');
});

test('the legend is one click from the presenter window', async ({ simulator }) => {
  await present(simulator, LESSON);
  const { page } = await openPresenterWindow(simulator);
  await page.getByRole('button', { name: 'Legend' }).click();
  await expect(page.getByRole('dialog', { name: 'Legend' })).toContainText('The leader');
});

test('a search for a look marks its entry in view', async ({ simulator, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await simulator.open('#/library');
  for (const [query, entry] of [
    ['orange bars', 'holds the high watermark back'],

    ['hatched', 'An outlined record'],
    ['hollow bar', 'does not wait for this follower'],
  ] as const) {
    await page.getByRole('searchbox').fill(query);
    const mark = page.getByTestId('marks').locator('mark').first();
    await expect(mark).toContainText(entry);
    await expect(mark).toBeInViewport({ ratio: 1 });
  }
});
