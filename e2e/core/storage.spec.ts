import { branchWith, expect, SimulatorPage, test } from '../simulator-page';

test('a run comes back after a reload, a closed tab and a crashed tab', async ({
  simulator,
  context,
  browserName,
}) => {
  await branchWith(simulator, 'kept');
  const [title, frame] = [await simulator.title.innerText(), await simulator.frame()];
  const expectRun = async (shown: SimulatorPage): Promise<void> => {
    await expect(shown.title).toHaveText(title);
    expect(await shown.frame()).toBe(frame);
  };
  const resume = async (): Promise<SimulatorPage> => {
    const again = new SimulatorPage(await context.newPage());
    await again.resume();
    await expectRun(again);
    return again;
  };
  await simulator.page.reload();
  await simulator.idle();
  await expectRun(simulator);

  await simulator.page.close();
  const { page } = await resume();

  // Only Chromium can be made to crash a tab.
  if (browserName !== 'chromium') return;
  const crashed = page.waitForEvent('crash');
  const cdp = await context.newCDPSession(page);
  void cdp.send('Page.crash').catch(() => undefined);
  await crashed;
  await resume();
});

test('a second tab follows the first and takes over when it closes', async ({
  simulator,
  context,
}) => {
  await branchWith(simulator, 'a');
  await simulator.press('End');
  const hash = new URL(simulator.page.url()).hash;
  const page = await context.newPage();
  const second = new SimulatorPage(page);
  await second.open(hash);
  await expect(page.getByTestId('reader')).toContainText('open in another tab');
  // What the first does, the second shows.
  await simulator.page.bringToFront();
  await simulator.command('produce', { Records: 'second', acks: '1' });
  await simulator.press('End');
  await expect(second.sentence).toContainText('“second”');
  await simulator.press('Home');
  await expect(second.timeline).toHaveAttribute('aria-valuenow', '0');
  // The second tab becomes the writer only after the first one closes.
  await simulator.page.close();
  await expect(page.getByTestId('reader')).toBeHidden();
  await second.press('End');
  const title = await second.title.innerText();
  await second.command('fetch round');
  await expect(second.title).toHaveText(title);
});
