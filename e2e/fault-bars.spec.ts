import { violationsInBothThemes } from './axe';
import { boxOf } from './box-of';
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
    const chapters = () => timeline.getByRole('list').innerHTML();
    const [x, y] = [(await boxOf(simulator.timeline)).x + 130, (await boxOf(bar)).y];
    await page.mouse.move(x + 8, y, { steps: 3 });
    const held = await chapters();
    await page.mouse.move(x, y, { steps: 10 });
    await expect(bar).not.toHaveAttribute('aria-valuetext', before);
    await simulator.idle();
    expect(await chapters()).toBe(held);
    await expect
      .poll(async () =>
        Math.abs((await xOf('[aria-label*="crashed"]')) - (await xOf('.fault .bar'))),
      )
      .toBeLessThan(20);
  }

  await dragLeft();
  await simulator.press('Escape');
  await page.mouse.up();
  await expect(bar).toHaveAttribute('aria-valuetext', before);
  await expect(simulator.title).not.toContainText('Branch');

  await dragLeft();
  const released = (await bar.getAttribute('aria-valuetext')) ?? '';
  await page.mouse.up();
  await expect(simulator.title).toContainText('Branch 1');
  await simulator.idle();
  await expect(bar).toHaveAttribute('aria-valuetext', released);
  expect(await violationsInBothThemes(page, { within: '[data-timeline]' })).toEqual([]);
  await simulator.press('Control+z');
  await expect(bar).toHaveAttribute('aria-valuetext', before);

  await bar.click();
  await page.getByRole('button', { name: 'Delete fault' }).click();
  await expect(bar).toBeHidden();
});
