import { expect, test } from './simulator-page';

test('the sandbox loses a record with acks=1, and none when it is replayed with acks=all', async ({
  simulator,
  page,
}) => {
  test.slow();
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const choose = async (menu: string, item: string): Promise<void> => {
    await button(menu).click();
    await page.getByRole('menuitem', { name: item, exact: true }).click();
  };
  const score = (name: RegExp) => page.getByTestId('scoreboard').getByRole('button', { name });

  await simulator.open('#/sandbox');
  await simulator.press('5');
  await expect(score(/^Acknowledged [1-9]/)).toBeVisible();
  await expect(page).toHaveURL(/#\/sandbox$/);

  await choose('acks=all', 'acks=1');
  await expect(button('acks=1')).toBeVisible();
  await expect(page).toHaveURL(/#\/run\//);
  // The crash hits the next append, which must not be a request that was still sent with acks=all.
  const acknowledged = async (): Promise<number> =>
    Number(/\d+/.exec(await score(/^Acknowledged/).innerText())?.[0]);
  const before = await acknowledged();
  await expect.poll(acknowledged, { timeout: 40_000 }).toBeGreaterThan(before + 1);
  await choose('Experiments', 'Crash at the worst moment');
  await score(/^Lost 1$/).click({ timeout: 60_000 });
  await page.getByRole('dialog').getByRole('listitem').getByRole('button').click();
  await expect(page.getByTestId('live')).toHaveText('Go live');
  await expect(score(/^Lost 1$/)).toBeVisible();

  await choose('Replay with…', 'acks=all');
  await expect(page.getByTestId('summary')).toHaveText([/1 lost/, /0 lost/]);
});
