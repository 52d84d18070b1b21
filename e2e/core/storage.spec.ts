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
