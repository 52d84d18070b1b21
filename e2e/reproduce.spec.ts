import type { Page } from '@playwright/test';
import { violationsInBothThemes } from './axe';
import { expect, test } from './simulator-page';

function button(page: Page, name: string) {
  return page.getByRole('button', { name, exact: true });
}

/** Pastes one describe row for each leader and ISR, and asks for a reproduction. */
async function reproduceRows(page: Page, rows: readonly (readonly [number, string])[]) {
  const text = rows.map(
    ([leader, isr]) => `Topic: secret Partition: 0 Leader: ${leader} Replicas: 1,2,3 Isr: ${isr}`,
  );
  await page.getByRole('textbox').fill(text.join('\n'));
  await button(page, 'Read').click();
  await button(page, 'Reproduce in the sandbox').click();
}

test('the example plays, and is reproduced in the sandbox, where an event shows its log line', async ({
  simulator,
  page,
}) => {
  await simulator.open('#/logs');
  await page.getByText('Example: one partition').click();
  await expect(simulator.stage).toBeVisible();
  await simulator.press('End');
  await simulator.press('PageUp', 2);
  await expect(simulator.caption).not.toContainText('Broker 1 rejoins the ISR.');
  await page.keyboard.press('5');
  await page.keyboard.press('Space');
  await expect(simulator.caption).toContainText('Broker 1 rejoins the ISR.');
  await button(page, 'Reproduce in the sandbox').click();

  const notice = page.getByTestId('reproduction-notice');
  await notice.getByText('One possible history.').click();
  await expect(notice).toContainText('passes through all 7 states');
  expect(
    await violationsInBothThemes(page, { within: '[data-testid="reproduction-notice"]' }),
  ).toEqual([]);
  await page.getByRole('button', { name: 'Change', exact: true }).click();
  await expect(page.getByRole('menuitem', { name: 'What if…' })).toBeVisible();
  await page.keyboard.press('Escape');

  await simulator.tab('Events');
  await page
    .getByTestId('events')
    .getByRole('button', { name: /Broker 2 .*leader.* epoch 2/ })
    .first()
    .click();
  await simulator.tab('Why');
  const log = page.getByTestId('broker-log-fold');
  await log.getByText('In a real broker’s log').click();
  await expect(log).toContainText('controller.log on the controller');
  await expect(log).toContainText(/Setting new leader for .* to 2 using ELR/);
});

test('a long search can be cancelled', async ({ simulator, page }) => {
  await simulator.open('#/logs');
  await reproduceRows(
    page,
    Array.from({ length: 500 }, (_, index) => [1, index % 2 ? '1,2' : '1,2,3'] as const),
  );
  const reproduce = page.getByTestId('reproduce');
  await expect(reproduce.getByRole('progressbar')).toBeVisible();
  await reproduce.getByRole('button', { name: 'Cancel' }).press('Enter');
  await expect(button(page, 'Reproduce in the sandbox')).toBeFocused();
  await expect
    .poll(() => page.workers().filter((worker) => worker.url().includes('reproduce')))
    .toEqual([]);
});
