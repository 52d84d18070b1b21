import { expect, test } from './simulator-page';

test('a lesson ends with a takeaway and a challenge, and leads to the next lesson', async ({
  simulator,
}) => {
  const { page } = simulator;
  const caption = page.getByTestId('caption');
  const press = (name: string) => caption.getByRole('button', { name }).click();
  const act = async (broker: number, action: string) => {
    await page
      .getByTestId('stage')
      .getByText(`Broker ${broker}`, { exact: true })
      .click({ force: true });
    await page.getByRole('menuitem', { name: action }).click();
    await simulator.idle();
  };

  await simulator.open('#/kafka/deposed-leader-is-fenced');
  expect(await simulator.frame()).toBe(0);
  await simulator.press('End');
  await press('Next');
  await expect(caption).toContainText('Takeaway:');
  await expect(caption.getByRole('link')).toHaveCount(3);
  await press('Try the challenge');
  await expect(caption).toContainText('Challenge:');

  await act(2, 'Crash broker 2');
  await press('Show a hint');
  await expect(caption).toContainText('isolate it from the cluster');
  await expect(caption).not.toContainText('Solved');
  await press('Start over');
  await expect(caption.getByRole('button', { name: 'Start over' })).toBeHidden();

  await act(2, 'Isolate from the cluster');
  await expect(caption).toContainText('Solved');
  // The action is still being played, and a reload returns to the frame in the URL.
  await simulator.press('End');
  await page.reload();
  await expect(caption).toContainText('Solved');
  await press('Next lesson');
  await expect(simulator.title).toContainText('Log truncation');
});
