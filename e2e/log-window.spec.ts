import { violations } from './axe';
import { expect, test } from './simulator-page';

for (const scenario of ['kafka/dead-follower', 'minikafka/shrink-recover-fence']) {
  test(`the mini-map leads to every record of ${scenario}`, async ({ simulator, page }) => {
    const record = (value: string) =>
      page.getByRole('button', { name: `Record ${value} at` }).first();
    await simulator.open(`#/${scenario}/0`);
    await simulator.command('produce', {
      Records: 'a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s,t',
      acks: '1',
    });
    await simulator.press('End');
    if (scenario.startsWith('kafka')) await simulator.press('r');
    await simulator.press('End');
    const frame = await simulator.frame();
    const map = page.getByRole('scrollbar', { name: 'Visible offsets' });

    await map.press('Home');
    await record('a').press('Enter');
    await expect(simulator.sentence).toContainText('“a”');
    await map.press('ArrowRight');
    await expect(map).toHaveAttribute('aria-valuenow', '1');
    // Keys that arrive before the worker has answered all count.
    await map.evaluate((node) => {
      for (const key of ['ArrowRight', 'ArrowRight', 'ArrowLeft'])
        node.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
    });
    await expect(map).toHaveAttribute('aria-valuenow', '2');
    expect(await simulator.frame()).toBe(frame);
    expect(await violations(page, { within: '[data-testid="stage"]' })).toEqual([]);

    await map.hover();
    await page.mouse.down();
    await expect(record('k')).toBeVisible();
    await page.mouse.move(1270, 300);
    await page.mouse.up();
    await expect(record('t')).toBeVisible();
    await map.click({ position: { x: 16, y: 14 } });
    await expect(record('a')).toBeVisible();
    await expect(record('t')).toBeHidden();

    // Where the logs fit, the mini-map goes; the place is kept all the same.
    await simulator.timeline.press('Home');
    await expect(map).toBeHidden();
    await simulator.idle();
    await simulator.press('End');
    await expect(record('t')).toBeVisible();
    await map.press('Home');

    // A presentation shows the end of the logs.
    await page.keyboard.press('p');
    await expect(page.locator('[aria-label^="Record t at"]').first()).toBeVisible();
  });
}
