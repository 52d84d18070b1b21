import { violationsInBothThemes } from './axe';
import { expect, test } from './simulator-page';
import {
  askWhatIf,
  currentStep,
  present,
  openPresenterWindow,
  audienceCaption,
} from './presentation';

const EXPERIMENT = '#/minikafka/shrink-recover-fence';

test('the next step is played in both windows', async ({ simulator }) => {
  await simulator.enableAnimation();
  const { page } = simulator;
  await present(simulator, '#/kafka/slow-follower/start');
  const presenter = await openPresenterWindow(simulator);
  await presenter.idle();
  await presenter.enableAnimation();
  // A record has a travelling copy only on the way to the step.
  const COPY = '[data-testid="stage"] [data-key*=" copy "]';
  await expect(page.locator(COPY)).toHaveCount(0);
  const flights = [page, presenter.page].map((shown) =>
    shown.waitForFunction((selector) => document.querySelector(selector), COPY),
  );
  await presenter.page.keyboard.press('PageDown');
  await Promise.all(flights);
  await expect(currentStep(page)).toHaveText('“a” is committed');
  await expect(presenter.page.getByTestId('step-number')).toContainText('Step 2 of');
});

test('either window drives both, and one goes on without the other', async ({ simulator }) => {
  const { page } = simulator;
  await present(simulator, `${EXPERIMENT}/append`);
  const presenter = await openPresenterWindow(simulator);
  const number = presenter.page.getByTestId('step-number');
  await expect(number).toHaveText('Step 2 of 8');
  await expect(presenter.page.getByText('The next press asks it')).toBeVisible();
  await expect(presenter.page.getByText('✓ correct')).toBeVisible();
  await presenter.page.keyboard.press('PageDown');
  await expect(page.getByTestId('room-question')).toBeVisible();
  await expect(presenter.page.getByText('on screen now')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(number).toHaveText('Step 3 of 8');
  await presenter.page.getByRole('button', { name: 'Menu' }).click();
  await presenter.page.getByRole('button', { name: 'Black' }).click();
  await expect(page.getByRole('button', { name: 'Screen is blacked out' })).toBeVisible();
  await presenter.page.getByRole('button', { name: 'Black' }).click();
  // A what-if shows in both windows, and Back returns to the step.
  await askWhatIf(presenter.page, 2, 'rejoins');
  await expect(audienceCaption(page)).toContainText('What if broker 2 rejoins?');
  await presenter.page.keyboard.press('PageUp');
  await expect(currentStep(page)).toHaveText('Broker 2 leaves the ISR');
  await expect(number).toHaveText('Step 3 of 8');
  await presenter.page.close();
  await page.keyboard.press('PageUp');
  await expect(page.getByTestId('room-question')).toBeVisible();
});

test('a presentation has its own keys', async ({ simulator, page }) => {
  await test.step('a question takes the caption’s place and the next press answers it', async () => {
    await present(simulator, `${EXPERIMENT}/shrink`);
    const before = await page.getByTestId('stage').boundingBox();
    await page.keyboard.press('PageDown');
    const question = page.getByTestId('room-question');
    await expect(question).toContainText('What happens to the request?');
    expect(await page.getByTestId('stage').boundingBox()).toEqual(before);
    const box = await question.boundingBox();
    expect(box?.y).toBeCloseTo(540, -1);
    expect(box?.height).toBeCloseTo(180, -1);
    await page.keyboard.press('PageDown');
    await expect(question).toBeHidden();
    await expect(page.getByTestId('answer')).toHaveText('B');
    await expect(page.getByTestId('lead')).toHaveText('Answer: NOT_ENOUGH_REPLICAS');
    await expect(audienceCaption(page)).toContainText(/^The leader rejects “two”.*safely retry/);
    await page.keyboard.press('p');
    await expect(simulator.title).toBeVisible();
  });

  await test.step('the view shortcut does nothing during a presentation', async () => {
    await present(simulator, `${EXPERIMENT}/append`);
    await simulator.page.keyboard.press('s');
    await simulator.page.keyboard.press('Escape');
    await simulator.idle();
    await expect(simulator.page.getByTestId('title')).toBeVisible();
    await expect(simulator.stage.locator('svg.stage')).toBeVisible();
  });

  await test.step('shortcuts of the main layout open nothing during a presentation', async () => {
    await present(simulator, '#/kafka/slow-follower/25');
    const { hash } = new URL(page.url());
    for (const key of ['/', 'v', 'c', 'e', 'u']) {
      await page.keyboard.press(key);
      await simulator.idle();
      expect(new URL(page.url()).hash).toBe(hash);
      await expect(page.getByRole('dialog')).toHaveCount(0);
      await expect(page.getByRole('button', { name: 'Exit' })).toBeAttached();
    }
    // R replays instead of running the clock, and ends where it began.
    const playhead = page.locator('[data-playhead]');
    const rested = (await playhead.getAttribute('style')) ?? '';
    await page.keyboard.press('[');
    await expect(playhead).not.toHaveAttribute('style', rested);
    await page.keyboard.press('r');
    await expect(playhead).toHaveAttribute('style', rested);
    await simulator.expectHash(hash);
    await page.keyboard.press('?');
    await expect(page.getByRole('dialog')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toBeHidden();
    await page.keyboard.press('p');
    await expect(simulator.title).toBeVisible();
  });

  await test.step('b is a black screen while presenting and a branch outside of it', async () => {
    await present(simulator, `${EXPERIMENT}/append`);
    const black = page.getByRole('button', { name: 'Screen is blacked out' });
    await page.keyboard.press('b');
    await expect(black).toBeVisible();
    await page.keyboard.press('b');
    await expect(black).toBeHidden();
    await page.keyboard.press('Escape');
    await expect(simulator.title).toBeVisible();
    await simulator.press('b');
    await expect(page.getByRole('button', { name: 'Back to the lesson' })).toBeVisible();
  });

  await test.step('without a second window, the notes appear in the audience view', async () => {
    await page.evaluate(() => {
      window.open = () => null;
    });
    await present(simulator, `${EXPERIMENT}/refuse`);
    await page.keyboard.press('o');
    await expect(page.locator('[role="status"][data-testid="message"]')).toContainText(
      'blocked the presenter view',
    );
    await page.keyboard.press('o');
    await expect(audienceCaption(page)).toContainText('the same write would have been accepted');
  });
});

test('an animated presentation follows the clicker and the pointer', async ({
  simulator,
  page,
}) => {
  await simulator.enableAnimation();

  await test.step('a clicker moves by one step or question, also when its key repeats', async () => {
    await present(simulator, `${EXPERIMENT}/append`);
    await expect(currentStep(page)).toHaveText('The leader appends “one”');
    await page.keyboard.press('PageDown');
    await expect(page.getByTestId('room-question')).toBeVisible();
    await page.keyboard.press('ArrowDown');
    await expect(currentStep(page)).toHaveText('Broker 2 leaves the ISR');
    await page.keyboard.press('PageUp');
    await expect(page.getByTestId('room-question')).toBeVisible();
    await page.keyboard.press('ArrowLeft');
    await expect(currentStep(page)).toHaveText('The leader appends “one”');
    // Held down: a repetition does not wait for a step, but does wait for a question that has not appeared.
    await page.evaluate(() => {
      for (let press = 0; press < 8; press += 1)
        document.body.dispatchEvent(
          new KeyboardEvent('keydown', { key: 'ArrowRight', repeat: press > 0, bubbles: true }),
        );
    });
    await expect(page.getByTestId('room-question')).toBeVisible();
    await page.keyboard.press('ArrowRight');
    await expect(currentStep(page)).toHaveText('acks=all is rejected');
    await simulator.idle();
    await page.keyboard.press('p');
    await expect(simulator.title).toBeVisible();
  });

  await test.step('the stage is zoomed to a broker, the laser follows the pointer', async () => {
    await present(simulator, `${EXPERIMENT}/fence`);
    const picture = page.getByTestId('stage').locator('svg').first();
    const whole = await picture.boundingBox();
    await page.keyboard.press('2');
    await expect.poll(async () => (await picture.boundingBox())?.width).toBeGreaterThan(1400);
    await page.keyboard.press('Escape');
    await expect.poll(async () => (await picture.boundingBox())?.width).toBe(whole?.width);
    await page.mouse.move(300, 60);
    await page.keyboard.down('l');
    await page.mouse.move(400, 60);
    const laser = await page.getByTestId('laser').boundingBox();
    expect((laser?.x ?? 0) + (laser?.width ?? 0) / 2).toBeCloseTo(400, 0);
    await page.keyboard.up('l');
    await expect(page.getByTestId('laser')).toBeHidden();
    // Held on a broker the mouse points too, and leaves no ring there when a key follows.
    const record = picture.getByRole('button', { name: /^Record one at offset 0 of broker 1/ });
    await record.hover();
    await page.mouse.down();
    await expect(page.getByTestId('laser')).toBeVisible();
    // A press that lasts longer than 250 ms points and does not select.
    const pressedMs = await page.evaluate(() => performance.now());
    await page.waitForFunction((since) => performance.now() > since + 300, pressedMs);
    await page.mouse.up();
    await page.keyboard.press('PageDown');
    await expect(picture.locator(':focus')).toHaveCount(0);
  });
});

test('the presenter window is accessible, and works alone', async ({ simulator, page }) => {
  await present(simulator, `${EXPERIMENT}/append`);
  const presenter = await openPresenterWindow(simulator);
  await expect(presenter.page.getByTestId('step-number')).toHaveText('Step 2 of 8');
  await presenter.idle();

  await test.step('axe finds nothing in either window', async () => {
    for (const shown of [page, presenter.page])
      expect(await violationsInBothThemes(shown)).toEqual([]);
  });

  await test.step('a step with longer notes gets more of the time', async () => {
    await presenter.page.getByRole('button', { name: 'Menu' }).click();
    const cells = presenter.page.getByTestId('playlist').locator('span:last-child');
    await expect(cells).toHaveCount(8);
    const times = await cells.allTextContents();
    await presenter.page.keyboard.press('Escape');
    await expect(cells).toHaveCount(0);
    const seconds = times.map((text) => Number(text.slice(0, 2)) * 60 + Number(text.slice(3)));
    const lengths = seconds.slice(1).map((begins, at) => begins - (seconds[at] ?? 0));
    // Equal shares would differ by the rounding of a second.
    expect(Math.max(...lengths) - Math.min(...lengths)).toBeGreaterThan(20);
  });

  await test.step('a click on the stage gives the arrow keys back to the presentation', async () => {
    await presenter.page.getByRole('spinbutton').click();
    await presenter.page.keyboard.press('ArrowRight');
    await presenter.page.getByTestId('stage').click({ position: { x: 4, y: 4 } });
    await presenter.page.keyboard.press('ArrowRight');
    await expect(page.getByTestId('room-question')).toBeVisible();
    expect(await violationsInBothThemes(page), 'question').toEqual([]);
    await presenter.press('PageUp');
    await expect(page.getByTestId('room-question')).toBeHidden();
  });

  await test.step('the presenter window continues after the audience view closes', async () => {
    await expect(presenter.page.getByTestId('step-number')).toHaveText('Step 2 of 8');
    // Wait until the presenter window has reached the end of the step.
    await presenter.idle();
    await simulator.page.close();
    await expect(presenter.page.getByTestId('room-state')).toContainText('No audience view');
    await presenter.press('PageDown', 2);
    await expect(presenter.page.getByTestId('step-number')).toHaveText('Step 3 of 8');
  });

  await test.step('at 200 % the presenter’s window is one column that scrolls', async () => {
    await presenter.page.setViewportSize({ width: 640, height: 360 });
    const main = presenter.page.getByTestId('presenter');
    const sizes = await main.evaluate((node) => [node.scrollWidth, node.clientWidth]);
    expect(sizes[0]).toBe(sizes[1]);
    // No pane cuts off what it says.
    const cut = await main.evaluate((node) =>
      [...node.querySelectorAll('section, .body, button, small')]
        .filter(
          (part) => part.scrollWidth > part.clientWidth || part.scrollHeight > part.clientHeight,
        )
        .filter((part) => getComputedStyle(part).display !== 'inline')
        .map((part) => part.textContent.trim().slice(0, 40)),
    );
    expect(cut).toEqual([]);
    await askWhatIf(presenter.page, 2, 'is promoted');
    await presenter.page.keyboard.press('PageDown');
    await expect(presenter.page.getByTestId('now-sentence')).toContainText(/[Bb]roker 2.*leader/);
  });
});
