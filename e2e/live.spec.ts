import { busyKafka } from '#sim/models/kafka/testing/busy';
import { expect, test, type SimulatorPage } from './simulator-page';

const RUN = {
  format: 'isrscope-run/1',
  title: 'Under load',
  modelId: 'kafka',
  scenarioId: null,
  commands: [],
};

async function goLive(simulator: SimulatorPage): Promise<void> {
  const { page } = simulator;
  await simulator.open('#/work');
  const buffer = Buffer.from(JSON.stringify({ ...RUN, config: busyKafka(1_000) }));
  await page
    .getByLabel('Open a file')
    .setInputFiles({ name: 'run.json', mimeType: 'application/json', buffer });
  await expect(simulator.title).toHaveText(RUN.title);
  await simulator.press('End');
  await simulator.press('5');
  await page.getByRole('button', { name: 'Play (Space)' }).click();
  await expect(page.getByTestId('pace')).toHaveText(/live$/);
}

test('two clicks crash the leader of a live cluster, and the failover survives a reload', async ({
  simulator,
  page,
}) => {
  await goLive(simulator);
  await expect.poll(() => simulator.frame()).toBeGreaterThan(30);
  await simulator.stage.getByTestId('broker-1').first().press('Enter');
  const opened = await simulator.frame();
  await expect.poll(() => simulator.frame()).toBeGreaterThan(opened);
  await page.getByRole('menuitem', { name: 'Crash broker 1', exact: true }).click();
  const newLeader = page.locator('[data-timeline]').getByLabel(/^Broker 2, from frame \d+: leader/);
  await expect(newLeader.first()).toBeAttached();
  // Live play waits at each new kind of consequence.
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  await expect(button('Replay')).toBeVisible();
  await expect(simulator.captionText).toContainText('Broker 2 is elected leader');
  await expect(page.getByTestId('chapter').and(page.getByLabel('is elected'))).toBeVisible();
  await button('Continue').click();
  await expect(page.getByTestId('pace')).toHaveText(/live$/);
  await expect(simulator.title).toHaveText(RUN.title);

  const shown = await simulator.frame();
  await page.reload();
  await simulator.idle();
  // A frame is stored before it is shown, but the playhead only afterwards.
  await simulator.press('End');
  expect(await simulator.frame()).toBeGreaterThanOrEqual(shown);

  await simulator.press('Home');
  await button('Speed and frames').click();
  await page.getByRole('button', { name: 'Go live' }).click();
  await expect(page.getByTestId('pace')).toHaveText(/live$/);
  await expect.poll(() => simulator.frame()).toBeGreaterThan(shown);
});
