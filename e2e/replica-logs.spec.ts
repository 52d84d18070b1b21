import { violationsInBothThemes } from './axe';
import { expect, test } from './simulator-page';

const INSPECTOR = { within: '[data-testid="inspector"]' };

test('a row of the fetch table leads to its frame, where the logs diverge', async ({
  simulator,
  page,
}) => {
  const button = (name: string | RegExp) => simulator.inspector.getByRole('button', { name });
  await simulator.open('#/kafka/log-truncation/0');
  await simulator.timeline.press('End');
  await simulator.tab('Logs');
  await button('Fetches').click();
  const row = button(/truncates/);
  await row.press('ArrowUp');
  await expect(row).not.toBeFocused();
  await simulator.press('ArrowDown');
  await simulator.press('Enter');
  await expect(row).toHaveAttribute('aria-current', 'step');
  await expect(row).toContainText(`frame ${await simulator.frame()} `);
  expect(await violationsInBothThemes(page, INSPECTOR)).toEqual([]);

  await button('Records').click();
  await expect(page.getByTestId('divergences')).toHaveText('No logs diverge.');
  await simulator.press('ArrowLeft');
  await expect(page.getByTestId('divergences')).toContainText('Broker 1 diverges from');
  await button('Compare with IndexedDB').click();
  await expect(page.getByTestId('stored-logs')).toContainText('IndexedDB matched');
  expect(await violationsInBothThemes(page, INSPECTOR)).toEqual([]);
});

test('a log of 10,000 records follows the playhead until the user scrolls', async ({
  simulator,
  page,
}) => {
  const commands = Array.from({ length: 100 }, (_, batch) => ({
    type: 'produce',
    acks: '1',
    values: Array.from({ length: 100 }, (_value, at) => `r${batch * 100 + at}`),
  }));
  await simulator.open();
  await page.evaluate(
    (text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], 'long.json'));
      document.body.dispatchEvent(
        new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }),
      );
    },
    JSON.stringify({ title: 'Long', modelId: 'minikafka', config: {}, commands }),
  );
  await expect(simulator.title).toHaveText('Long');
  await simulator.timeline.press('End');
  await simulator.tab('Logs');
  const table = page.getByRole('table', { name: 'Replica logs by offset' });
  const record = (value: string) => table.getByText(value, { exact: true });
  await expect(record('r9999')).toBeInViewport();
  expect(await table.getByRole('row').count()).toBeLessThan(60);

  await simulator.press('ArrowLeft', 4);
  await expect(table).not.toHaveAttribute('aria-rowcount', '10002');
  await page.getByRole('group', { name: 'Replica logs by offset' }).press('Home');
  await expect(record('r0')).toBeInViewport();
  await simulator.timeline.press('End');
  await expect(table).toHaveAttribute('aria-rowcount', '10002');
  await expect(record('r0')).toBeInViewport();

  await page.getByLabel('Go to offset').fill('4321');
  await expect(record('r4321')).toBeInViewport();
});
