import { violationsInBothThemes } from './axe';
import { boxOf } from './box-of';
import { expect, test } from './simulator-page';

test('the focus moves through the stage with a ring, and stays there when its mark vanishes', async ({
  simulator,
}) => {
  await test.step('a message is clicked, and Down goes to the next', async () => {
    await simulator.open('#/kafka/commit-takes-two-fetches/5');
    const messages = simulator.stage.getByTestId('fetch');
    await expect(messages).toHaveCount(2);
    for (const message of await messages.all()) {
      await message.click();
      await expect(message).toHaveAttribute('aria-pressed', 'true');
      await simulator.press('Escape');
    }
    await messages.first().press('ArrowDown');
    await expect(messages.nth(1)).toBeFocused();
  });

  await test.step('a mark has a ring with the focus', async () => {
    await simulator.open('#/kafka/slow-follower/38');
    const broker = simulator.stage.getByTestId('broker-2');
    await expect(broker.locator('> rect')).toHaveCSS('stroke', 'none');
    await broker.focus();
    await expect(broker.locator('> rect')).toHaveCSS('stroke', /^rgb/);
  });

  await test.step('a screen reader gets the rule’s values, and no drawn word twice', async () => {
    await expect(simulator.stage.getByTestId('rule')).toHaveAccessibleName(/14\.1\ss.*10\ss/);
    expect(await simulator.stage.locator('svg.stage').ariaSnapshot()).not.toContain('- text:');
  });

  await test.step('a message that has the focus is delivered', async () => {
    const request = simulator.stage.getByRole('button', { name: /^AlterPartition request/ });
    await request.focus();
    await simulator.press('End');
    await expect(request).toHaveCount(0);
    await expect(simulator.stage.locator('[role="button"]:focus')).toHaveCount(1);
  });
});

test('the high watermark is dragged to a guess, which stays beside the answer', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/kafka/how-a-record-is-committed/17');
  const handle = await boxOf(page.getByTestId('guess-handle').locator('rect'));
  const record = await boxOf(simulator.drawn('record 0 0 1'));
  await page.mouse.move(handle.x + handle.width / 2, handle.y + 10);
  await page.mouse.down();
  await page.mouse.move(record.right, handle.y + 10, { steps: 3 });
  await page.mouse.up();
  await expect(simulator.caption).toContainText('Answer: 2.');
  await expect(simulator.stage).toContainText('High watermark 2');
  await expect(page.getByTestId('ghost')).toHaveText('✗ Your guess: 1');
  expect(await violationsInBothThemes(page)).toEqual([]);
});

test('the mini-map leads to every record of a long log', async ({ simulator, page }) => {
  const record = (value: string) =>
    page.getByRole('button', { name: `Record ${value} at` }).first();
  await simulator.open('#/minikafka/shrink-recover-fence/0');
  await simulator.command('produce', {
    Records: 'a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s,t',
    acks: '1',
  });
  await simulator.press('End');
  const frame = await simulator.frame();
  const map = page.getByRole('scrollbar', { name: 'Visible offsets' });

  await map.press('Home');
  await expect(record('a')).toBeVisible();
  await map.press('ArrowRight');
  await expect(map).toHaveAttribute('aria-valuenow', '1');
  // Keys that arrive before the worker has answered all count.
  await map.evaluate((node) => {
    for (const key of ['ArrowRight', 'ArrowRight', 'ArrowLeft'])
      node.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
  });
  await expect(map).toHaveAttribute('aria-valuenow', '2');
  expect(await simulator.frame()).toBe(frame);

  await map.hover();
  await page.mouse.down();
  await expect(record('k')).toBeVisible();
  await page.mouse.move(1270, 300);
  await page.mouse.up();
  await expect(record('t')).toBeVisible();
});
