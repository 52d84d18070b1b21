import { expect, test } from './simulator-page';

test('failing the larger of two zones by keyboard loses the quorum', async ({
  simulator,
  page,
}) => {
  const choose = (name: string) => page.getByRole('menuitem', { name }).press('Enter');
  const controller = page.getByTestId('controller-card');

  await simulator.open('#/sandbox');
  await page.getByRole('button', { name: 'No zones' }).press('Enter');
  await choose('2 zones, controllers on the brokers');
  await expect(controller).toContainText('3 of 3 voters up');

  await page.getByTestId('broker-3').press('Enter');
  await choose('Zone a');
  await choose('Fail the whole zone');
  await expect(controller).toContainText('No quorum');
  await expect(controller).toContainText('1 of 3 voters up');
  // The command's name replaces the event's while the playhead is just after it.
  const tracks = page.getByRole('group', { name: 'Tracks' });
  await expect(tracks).toContainText(/Fail a zone|Zone fails/);
  await expect(tracks).not.toContainText('Crash');
});
