import { boxOf } from '../box-of';
import { expect, test } from '../simulator-page';

const EXPERIMENT = '#/minikafka/shrink-recover-fence';

test('an animated run plays, steps and scrubs', async ({ simulator }) => {
  await simulator.enableAnimation();

  await test.step('playing goes to the end by itself and can be paused', async () => {
    await simulator.open(`${EXPERIMENT}/8`);
    await simulator.page.keyboard.press('5');
    await simulator.page.keyboard.press('Space');
    // Playback stops at the question before the last step, and continues on the next key press.
    await expect(simulator.timeline).toHaveAttribute('aria-valuenow', '9');
    await expect(simulator.caption).toContainText('Predict:');
    await simulator.page.keyboard.press('Space');
    await expect(simulator.timeline).toHaveAttribute('aria-valuenow', '10');
    await simulator.idle();
  });

  await test.step('scrubbing back and forth gives the same stage', async () => {
    await simulator.open(`${EXPERIMENT}/7`);
    const first = await simulator.stageContents();
    await simulator.press('ArrowLeft', 5);
    await simulator.press('End');
    await simulator.press('Home');
    await simulator.press('ArrowRight', 7);
    expect(await simulator.frame()).toBe(7);
    expect(await simulator.stageContents()).toEqual(first);
  });

  await test.step('a step changes the stage in place and leaves the focus on it', async () => {
    for (const hash of [EXPERIMENT, '#/kafka/slow-follower']) {
      await simulator.open(`${hash}/3`);
      const broker = simulator.stage.getByRole('button', { name: /^Broker 2/ }).first();
      await broker.focus();
      const node = await broker.elementHandle();
      await simulator.press('ArrowRight', 4);
      await expect.poll(() => simulator.frame()).toBe(7);
      expect(await node.evaluate((one) => one === document.activeElement), hash).toBe(true);
    }
  });
});

test('the playhead is dragged', async ({ simulator, page }) => {
  await test.step('the pointer scrubs the timeline, and the URL follows without filling the history', async () => {
    await simulator.open(`${EXPERIMENT}/0`);
    const before = await simulator.page.evaluate(() => history.length);
    const box = await simulator.timeline.boundingBox();
    if (box === null) throw new Error('the timeline has no box');
    const y = box.y + box.height / 2;
    await simulator.page.mouse.move(box.x + 5, y);
    await simulator.page.mouse.down();
    for (let part = 0.1; part <= 0.95; part += 0.05) {
      await simulator.page.mouse.move(box.x + box.width * part, y);
    }
    await simulator.page.mouse.move(box.x + box.width - 4, y);
    // A screen reader is not given a sentence for every frame on the way.
    const spoken = simulator.page.getByTestId('spoken');
    await expect(spoken).toHaveText('');
    await simulator.page.mouse.up();
    await simulator.idle();
    await expect(spoken).toContainText('Frame 10');
    expect(await simulator.frame()).toBe(10);
    await simulator.expectHash(`${EXPERIMENT}/10`);
    expect(await simulator.page.evaluate(() => history.length)).toBe(before);
  });

  await test.step('the sentence follows a dragged playhead, and is announced on release', async () => {
    await simulator.enableAnimation();
    const spoken = page.getByTestId('spoken');
    const dragTo = async (x: number): Promise<void> => {
      const from = await simulator.frame();
      await page.mouse.move(x, y + 20);
      await expect.poll(() => simulator.frame()).toBeGreaterThan(from);
    };
    await simulator.open('#/kafka/slow-follower/0');
    await simulator.tab('Why');
    const { y } = await boxOf(simulator.timeline);
    await simulator.timeline.hover({ position: { x: 3, y: 20 } });
    const first = await simulator.sentence.innerText();
    await page.mouse.down();
    await dragTo(250);
    await expect(simulator.sentence).not.toHaveText(first);
    const held = `Frame ${await simulator.frame()}. ${await simulator.sentence.innerText()}`;
    await dragTo(900);
    await page.mouse.up();
    await expect(spoken).toContainText(`Frame ${await simulator.frame()}. `);
    // The sentence shown during the drag belonged to that frame. A click there would snap to the nearest mark.
    await simulator.timeline.hover({ position: { x: 3, y: 20 } });
    await page.mouse.down();
    await page.mouse.move(250, y + 20);
    await page.mouse.up();
    await expect(spoken).toContainText(held);
  });
});
