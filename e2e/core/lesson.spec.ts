import { boxOf } from '../box-of';
import { expect, test } from '../simulator-page';

for (const [device, viewport] of [
  ['laptop', { width: 1366, height: 650 }],
  ['phone', { width: 390, height: 664 }],
] as const) {
  test(`on a ${device}, a newcomer goes through the first lesson, and the stage keeps its place`, async ({
    simulator,
    page,
  }) => {
    await page.setViewportSize(viewport);
    await simulator.open('');
    await page.getByRole('link', { name: 'Start the course' }).click();
    await expect(page).toHaveTitle('Leader and followers · isrscope');
    await simulator.idle();
    const place = await boxOf(simulator.stage);
    const choices = simulator.caption.locator('.choices button');
    const control = page.getByTestId('invited-control');
    const slider = page.getByTestId('try-it').getByRole('slider');
    const entries: string[] = [];
    let usedControls = 0;

    while (!entries.at(-1)?.includes('Challenge:')) {
      if (await choices.first().isVisible()) {
        await expect(choices.last()).toBeInViewport({ ratio: 0.99 });
        await choices.last().click();
        await expect(page.getByTestId('guess-verdict')).toBeInViewport({ ratio: 0.99 });
      } else if (await control.isVisible()) {
        await control.click();
        usedControls += 1;
      } else await page.locator('#next-button').click();
      await simulator.idle();
      expect(await boxOf(simulator.stage), page.url()).toEqual(place);
      await expect(page.getByTestId('step-buttons'), page.url()).toBeInViewport({ ratio: 0.99 });
      // A short phone has room for a Try it's slider, but not for its caption too.
      const entry = (await slider.isVisible()) ? slider : simulator.captionText;
      if (await entry.isVisible()) await expect(entry, page.url()).toBeInViewport({ ratio: 0.99 });
      entries.push(await simulator.caption.innerText());
    }

    expect(entries.join()).toMatch(/Predict:.*Try it.*Takeaway:.*Challenge:/s);
    expect(usedControls).toBeGreaterThan(0);
    for (const part of [simulator.stage, simulator.timeline, page.getByTestId('conclusion')])
      await expect(part).toBeInViewport({ ratio: 0.99 });
    await simulator.tab('Metrics');
    expect(await boxOf(simulator.stage)).toEqual(place);
  });
}
