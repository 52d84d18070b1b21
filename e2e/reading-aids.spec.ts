import { expect, test } from './simulator-page';

// The transcript, the glossary and the tour.

const EXPERIMENT = '#/minikafka/shrink-recover-fence';

test('the transcript can be copied as a text', async ({ simulator, browserName }) => {
  const { page } = simulator;
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await simulator.open(`${EXPERIMENT}/5`);
  const sentence = await simulator.sentence.innerText();
  await page.goto(new URL('#/transcript', page.url()).href);
  await page.getByRole('button', { name: 'Copy as text' }).click();
  await expect(page.getByText(/Copied \d+ lines/)).toBeVisible();
  const text = await page.evaluate(() => navigator.clipboard.readText());
  expect(text).toContain('ISR changes and leader epochs in MiniKafka');
  expect(text).toContain(`5. 0 ms: ${sentence}`);
});

test('the tour and the glossary keep the focus', async ({ simulator, page }) => {
  await test.step('the tour starts only on request, has five stops and ends with Escape', async () => {
    await simulator.open();
    const tour = page.getByTestId('tour');
    await expect(tour).toBeHidden();
    await simulator.more('Tour of the page');
    await expect(tour).toBeFocused();
    for (let stop = 1; stop <= 5; stop += 1) {
      await expect(tour).toContainText(`${stop} of 5`);
      await expect(tour).toBeInViewport({ ratio: 1 });
      await tour.getByRole('button', { name: stop < 5 ? 'Next' : 'Done' }).press('Enter');
    }
    await expect(tour).toBeHidden();
    expect(await page.evaluate(() => document.activeElement === document.body)).toBe(false);
    // The tour does not restart by itself but can be restarted, and the page keeps working beside it.
    await page.reload();
    await simulator.idle();
    await expect(tour).toBeHidden();
    await page.keyboard.press('?');
    await page.getByRole('dialog').getByRole('button', { name: 'Tour of the page' }).click();
    await expect(tour).toBeFocused();
    const frame = await simulator.frame();
    await simulator.press('ArrowRight');
    expect(await simulator.frame()).toBe(frame + 1);
    await page.keyboard.press('Escape');
    await expect(tour).toBeHidden();
  });

  await test.step('a term opens its glossary entry in place, and returns the focus', async () => {
    await simulator.open(`${EXPERIMENT}/refuse`);
    await simulator.tab('Why');
    const term = simulator.why.getByRole('link', { name: 'ISR', exact: true }).first();
    await term.press('Enter');
    const entry = page.getByTestId('term');
    await expect(entry).toBeFocused();
    await expect(entry).toContainText('The set of in-sync replicas');
    await page.keyboard.press('Escape');
    await expect(entry).toBeHidden();
    await expect(term).toBeFocused();
    // The whole glossary is a page, on which each entry has a URL.
    await term.press('Enter');
    await entry.getByRole('link', { name: 'Glossary' }).click();
    await expect(page.getByTestId('glossary').locator('#isr')).toBeFocused();
    await page.goBack();
    await simulator.idle();
    await expect(simulator.why).toBeVisible();
  });
});
