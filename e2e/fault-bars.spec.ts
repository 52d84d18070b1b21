import { violationsInBothThemes } from './axe';
import { openMenuOf } from './sandbox-controls';
import { expect, test } from './simulator-page';

test('a fault follows the pointer, and the run follows the fault', async ({ simulator, page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await simulator.open('#/sandbox');
  await simulator.press('5');
  await expect(page.getByTestId('scoreboard')).toContainText(/Acknowledged\s*[3-9]/);
  const timeline = page.getByTestId('timeline-area');
  const size = await timeline.boundingBox();
  await openMenuOf(simulator, 'broker-3');
  await page
    .getByRole('menuitem', { name: /^Crash/ })
    .first()
    .click();
  const bar = page.getByRole('slider', { name: /^Crash/ });
  await expect(bar).toHaveAttribute('aria-valuetext', /not repaired/);
  expect(await timeline.boundingBox()).toEqual(size);
  const before = (await bar.getAttribute('aria-valuetext')) ?? '';
  const xOf = async (selector: string) =>
    (await timeline.locator(selector).first().boundingBox())?.x ?? NaN;

  async function dragLeft(): Promise<void> {
    await bar.hover({ force: true });
    await page.mouse.down();
    await page.mouse.move(330, 750, { steps: 10 });
    await expect(bar).not.toHaveAttribute('aria-valuetext', before);
    await simulator.idle();
    expect(await xOf('.fault')).toBeLessThanOrEqual(335);
    await expect
      .poll(async () => Math.abs((await xOf('.crashed')) - (await xOf('.fault .bar'))))
      .toBeLessThan(20);
  }

  await dragLeft();
  await simulator.press('Escape');
  await page.mouse.up();
  await expect(bar).toHaveAttribute('aria-valuetext', before);
  await expect(simulator.title).not.toContainText('Branch');

  await dragLeft();
  const released = await xOf('.fault .bar');
  await page.mouse.up();
  await expect(simulator.title).toContainText('Branch 1');
  await simulator.idle();
  expect(await xOf('.fault .bar')).toBeCloseTo(released, 0);
  expect(await violationsInBothThemes(page, { within: '[data-timeline]' })).toEqual([]);
  await simulator.press('Control+z');
  await expect(bar).toHaveAttribute('aria-valuetext', before);

  await bar.click();
  await page.getByRole('button', { name: 'Delete fault' }).click();
  await expect(bar).toBeHidden();
});
