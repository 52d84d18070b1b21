import { expect, test } from './simulator-page';
import { untranslatedTexts } from './untranslated';

// The Chinese interface contains no English, except for the terms that Chinese texts on Kafka keep.

test('the check reports a quoted sentence, but not a quoted value', async ({ page }) => {
  await page.setContent('<p>broker 1 追加“zz”，按“Step forward”继续</p><p>broker 1 追加“zz”</p>');
  expect(await untranslatedTexts(page)).toEqual(['broker 1 追加“zz”，按“Step forward”继续']);
});

test('no English is left in a run, its dialogs, a presentation or the other pages', async ({
  simulator,
  page,
}) => {
  const expectChinese = async (place: string, scope = {}) => {
    expect.soft(await untranslatedTexts(page, scope), place).toEqual([]);
  };
  await simulator.open('?lang=zh#/minikafka/shrink-recover-fence/5');
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await expectChinese('story');
  for (const tabs of [['接下来', '事件', '不变式'], ['客户端']]) {
    for (const tab of tabs) await simulator.tab(tab);
    await expectChinese(tabs.join());
  }
  for (const key of ['?', '/']) {
    await page.keyboard.press(key);
    await expect(page.getByRole('dialog')).toBeVisible();
    await expectChinese(key, { within: 'dialog' });
    await page.keyboard.press('Escape');
  }
  await page.keyboard.press('p');
  await expect(page.getByRole('button', { name: '退出' })).toBeVisible();
  await expectChinese('presentation');
  await simulator.press('p');

  for (const name of ['library', 'teach', 'glossary', 'fidelity']) {
    await simulator.open(`?lang=zh#/${name}`);
    await expect(page.getByTestId(name).getByRole('heading').first()).toBeVisible();
    await expect(page.getByTestId(name)).not.toContainText('正在加载');
    // Glossary terms appear in both languages, and nobody hears the description of a thumbnail.
    await expectChinese(name, { except: '.shown, dt, option, optgroup, [inert] *' });
  }

  await simulator.open('?lang=zh#/kafka/slow-follower/38');
  await expectChinese('Kafka’s stage', { within: '[data-testid="stage"]' });
});
