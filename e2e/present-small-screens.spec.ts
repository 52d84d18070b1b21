import { violations } from './axe';
import { boxOf } from './box-of';
import { scenariosOfModel, scenariosOfPart } from './scenario-files';
import { expect, test } from './simulator-page';
import { presentationProblems } from './presentation-layout';
import { present } from './presentation';

const SIZES = [
  { width: 390, height: 844 },
  { width: 844, height: 390 },
  { width: 640, height: 360 },
  { width: 512, height: 384 },
];
const CLUSTER_LESSONS = ['one-crash-many-partitions', 'restarting-a-cluster'];
const MIN_FONT_PX = 14;

for (const size of SIZES) {
  test(`axe finds nothing in a presentation at ${size.width}x${size.height}`, async ({
    simulator,
    page,
  }) => {
    await page.setViewportSize(size);
    await present(simulator, '#/minikafka/shrink-recover-fence/append');
    expect(await violations(page), 'step').toEqual([]);
    await page.keyboard.press('PageDown');
    await expect(page.getByTestId('room-question')).toBeVisible();
    expect(await violations(page), 'question').toEqual([]);
  });

  test(`every step and question is readable at ${size.width}x${size.height}`, async ({
    simulator,
  }) => {
    const { page } = simulator;
    await page.setViewportSize(size);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const scenarios = [
      ...scenariosOfPart(1),
      ...scenariosOfModel('kafka').filter(({ id }) => CLUSTER_LESSONS.includes(id)),
      ...scenariosOfModel('minikafka').slice(0, 1),
    ];
    expect(new Set(scenarios.map(({ modelId }) => modelId)).size).toBe(2);
    const problems = await presentationProblems(simulator, scenarios, {
      minFontPx: MIN_FONT_PX,
      small: true,
    });
    expect(problems).toEqual([]);
  });
}

for (const size of SIZES.filter(({ width, height }) => width > height)) {
  test(`three brokers fit without scrolling at ${size.width}x${size.height}`, async ({
    simulator,
    page,
  }) => {
    await page.setViewportSize(size);
    await present(simulator, '#/kafka/leader-failover/0');
    await expect(simulator.stage.locator('.picture')).toBeInViewport({ ratio: 0.99 });
    await expect(page.getByRole('button', { name: /^Broker 3,/ })).toBeInViewport({ ratio: 1 });
    await page.getByRole('button', { name: 'Exit' }).click();
    await expect(simulator.title).toBeVisible();
  });

  test(`a Try it shows its brokers beside the slider at ${size.width}x${size.height}`, async ({
    simulator,
    page,
  }) => {
    await page.setViewportSize(size);
    await simulator.open('#/kafka/follower-leaves-the-isr/try');
    await page.keyboard.press('p');
    await expect(page.getByTestId('room-sentence')).toBeInViewport();
    const slider = page.getByTestId('try-it').getByRole('slider');
    await expect(slider).toBeInViewport({ ratio: 1 });
    for (const id of [1, 2, 3]) {
      const broker = page.getByRole('button', { name: new RegExp(`^Broker ${id},`) });
      await expect(broker).toBeInViewport({ ratio: 1 });
      const { x, width } = await boxOf(broker);
      expect(x + width).toBeLessThanOrEqual((await boxOf(slider)).x);
    }
    expect(await violations(page)).toEqual([]);
  });
}

test('a presentation works on small screens', async ({ simulator, page }) => {
  await test.step('the laser pointer and the zoom work on a scaled stage', async () => {
    await page.setViewportSize({ width: 640, height: 240 });
    await present(simulator, '#/kafka/slow-follower/38');
    await page.mouse.move(150, 150);
    await page.keyboard.down('l');
    await page.mouse.move(200, 160);
    const laser = await page.getByTestId('laser').boundingBox();
    expect((laser?.x ?? 0) + (laser?.width ?? 0) / 2).toBeCloseTo(200, 0);
    expect((laser?.y ?? 0) + (laser?.height ?? 0) / 2).toBeCloseTo(160, 0);
    await page.keyboard.up('l');
    await page.keyboard.press('3');
    await simulator.idle();
    const seen = await simulator.stage.boundingBox();
    await expect
      .poll(async () => {
        const lane = await page.getByRole('button', { name: /^Broker 3,/ }).boundingBox();
        if (lane === null || seen === null) return 'no lane';
        const fits = lane.y >= seen.y - 1 && lane.y + lane.height <= seen.y + seen.height + 1;
        return fits ? 'seen' : `${lane.y} + ${lane.height}`;
      })
      .toBe('seen');
    await page.keyboard.press('Escape');
    await page.keyboard.press('p');
    await expect(simulator.title).toBeVisible();
  });

  await test.step('on a phone the presentation buttons are large enough for a thumb', async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await present(simulator, '#/minikafka/shrink-recover-fence/append');
    const buttons = page.getByRole('toolbar', { name: 'Presenting' }).getByRole('button');
    expect(await buttons.count()).toBe(8);
    for (const button of await buttons.all()) {
      const box = await button.boundingBox();
      expect(Math.min(box?.width ?? 0, box?.height ?? 0)).toBeGreaterThanOrEqual(44);
    }
    await page.getByRole('button', { name: 'Next' }).click();
    await expect(page.getByTestId('room-question')).toBeVisible();
    expect(await violations(page)).toEqual([]);
  });

  await test.step('every step and question is readable', async () => {
    await page.keyboard.press('p');
    await expect(simulator.title).toBeVisible();
    const sample = scenariosOfPart(1).slice(-1);
    expect(
      await presentationProblems(simulator, sample, { minFontPx: MIN_FONT_PX, small: true }),
    ).toEqual([]);
  });
});
