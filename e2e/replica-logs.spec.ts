import { expect, test } from './simulator-page';

test('a log of 1,000 records follows the playhead until the user scrolls', async ({
  simulator,
  page,
}) => {
  const commands = Array.from({ length: 10 }, (_, batch) => ({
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
  await expect(record('r999')).toBeInViewport();
  expect(await table.getByRole('row').count()).toBeLessThan(60);

  await simulator.press('ArrowLeft', 4);
  await expect(table).not.toHaveAttribute('aria-rowcount', '1002');
  await page.getByRole('group', { name: 'Replica logs by offset' }).press('Home');
  await expect(record('r0')).toBeInViewport();
  await simulator.timeline.press('End');
  await expect(table).toHaveAttribute('aria-rowcount', '1002');
  await expect(record('r0')).toBeInViewport();

  await page.getByLabel('Go to offset').fill('432');
  await expect(record('r432')).toBeInViewport();
});
