import { expect, test } from './simulator-page';

test('the language is chosen by the menu, a reference page or the URL', async ({
  simulator,
  page,
}) => {
  await test.step('the language changes in the middle of a run: run and frame stay, a reload keeps it', async () => {
    await simulator.open('#/minikafka/shrink-recover-fence/5');
    await expect(page.locator('html')).toHaveAttribute('lang', 'en');
    await simulator.tab('Why');
    await simulator.more('中文');
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
    await expect(page.getByRole('tab', { name: '原因' })).toHaveAttribute('aria-selected', 'true');
    await expect(simulator.captionText).toContainText(/\p{Script=Han}/u);
    expect(await simulator.frame()).toBe(5);
    await expect(page).toHaveURL(/#\/minikafka\/shrink-recover-fence\/5$/);

    await page.reload();
    await expect(page.getByRole('tab', { name: '原因' })).toBeVisible();
    expect(await simulator.frame()).toBe(5);
    await simulator.more('English');
    await expect(page.getByRole('tab', { name: 'Metrics' })).toBeVisible();
  });

  await test.step('a reference page has a language switch', async () => {
    await simulator.open('#/playlists/talk-5');
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Talks');
    await simulator.more('中文');
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(/\p{Script=Han}/u);
    await simulator.more('English');
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Talks');
  });

  await test.step('the URL can select the language', async () => {
    await simulator.open('?lang=zh#/kafka/slow-follower/38');
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
    await expect(simulator.stepButton('下一步')).toBeVisible();
    expect(await simulator.frame()).toBe(38);
  });
});

test('the switch keeps the keyboard’s focus', async ({ simulator, page }) => {
  await simulator.open();
  await page.getByRole('button', { name: 'More actions' }).click();
  await page.getByRole('button', { name: /中文/ }).press('Enter');
  await expect(page.getByRole('button', { name: /English/ })).toBeFocused();
});
