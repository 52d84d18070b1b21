import { expect, test } from './simulator-page';

const EXPERIMENT = '#/minikafka/shrink-recover-fence';

test('a URL without a position opens the scenario at its opening step', async ({ simulator }) => {
  await simulator.open(EXPERIMENT);
  await expect(simulator.title).toContainText('ISR shrink, recovery and fencing in MiniKafka');
  await expect(simulator.sentence).toContainText('The ISR size is 1, and min.insync.replicas is 2');
  await expect(simulator.page.locator('button.primary')).toHaveText(/^Next/);
  await expect(simulator.inspector).toBeHidden();
});

test('while a prediction is open neither events nor notes tell what comes', async ({
  simulator,
}) => {
  const { page } = simulator;
  await simulator.open(`${EXPERIMENT}/5`);
  await simulator.tab('Events');
  const events = page.getByTestId('events');
  await expect(events.getByRole('button')).toHaveCount(6);
  await simulator.tab('Notes');
  const notes = page.getByTestId('notes');
  await expect(notes.getByRole('button')).toHaveCount(4);
  await page.getByRole('button', { name: '{1, 2}' }).click();
  await simulator.tab('Events');
  await expect(events.getByRole('button')).toHaveCount(11);
  await simulator.tab('Notes');
  await expect(notes.getByRole('button')).toHaveCount(7);
});

test('the first scenario plays to its end and shows its six facts in order', async ({
  simulator,
}) => {
  await simulator.enableAnimation();
  const { page, stage, timeline } = simulator;
  await simulator.open(`${EXPERIMENT}/0`);
  await simulator.tab('Events');
  await page.keyboard.press('5');
  const facts: [number, string][] = [
    [0, 'In-sync replicas: 1, 2;'], // initial ISR: [1, 2]
    [4, 'In-sync replicas: 1;'], // after leader-only append: [1]
    [5, 'NOT_ENOUGH_'], // acks=all precheck: NOT_ENOUGH_REPLICAS
    [7, 'In-sync replicas: 1, 2;'], // after follower catch-up: [1, 2] HW: 1
    [7, 'High watermark 1'],
    [9, 'Broker 2 is the leader'], // promoted leader/epoch: 2 1
    [9, 'epoch 1'],
    [10, 'FENCED_'], // stale request: FENCED_LEADER_EPOCH
  ];
  // What the stage says at each frame while it plays; a question stops it, Space goes on.
  const seen = new Map<number, string>();
  const described = async (): Promise<string> =>
    `${await stage.locator('svg.stage').getAttribute('aria-label')} ${await stage.textContent()}`;
  for (let at = await simulator.frame(); ; at = await simulator.frame()) {
    seen.set(at, await described());
    if (at === 10) break;
    const play = page.getByRole('button', { name: 'Play (Space)' });
    // Playback may stop at the question just after the button was checked.
    await expect(async () => {
      if (await play.isVisible()) await play.click({ timeout: 1000 });
      await expect(timeline).not.toHaveAttribute('aria-valuenow', String(at), { timeout: 1000 });
    }).toPass();
  }
  for (const [frame, words] of facts) {
    // A frame that passed too quickly or mid-animation is opened again, since the stage depends only on the frame.
    if (seen.get(frame)?.includes(words) !== true) {
      await simulator.open(`${EXPERIMENT}/${frame}`);
      seen.set(frame, await described());
    }
    expect(seen.get(frame), `frame ${frame}`).toContain(words);
  }
  // Where a question is open, the list ends with it.
  await simulator.open(`${EXPERIMENT}/10`);
  const events = page.getByTestId('events');
  await expect(events).toContainText('NOT_ENOUGH_REPLICAS');
  await expect(events).toContainText('FENCED_LEADER_EPOCH');
});

test('playing goes to the end by itself and can be paused', async ({ simulator }) => {
  await simulator.enableAnimation();
  await simulator.open(`${EXPERIMENT}/8`);
  await simulator.page.keyboard.press('5');
  await simulator.page.keyboard.press('Space');
  // Playback stops at the question before the last step, and continues on the next key press.
  await expect(simulator.timeline).toHaveAttribute('aria-valuenow', '9');
  await simulator.idle();
  await simulator.page.keyboard.press('Space');
  await expect(simulator.timeline).toHaveAttribute('aria-valuenow', '10');
  await simulator.idle();
});

test('scrubbing back and forth gives the same stage', async ({ simulator }) => {
  await simulator.enableAnimation();
  await simulator.open(`${EXPERIMENT}/7`);
  const first = await simulator.stageContents();
  await simulator.press('ArrowLeft', 5);
  await simulator.press('End');
  await simulator.press('Home');
  for (let i = 0; i < 7; i += 1) await simulator.press('ArrowRight');
  expect(await simulator.frame()).toBe(7);
  expect(await simulator.stageContents()).toEqual(first);
});

for (const hash of [EXPERIMENT, '#/kafka/slow-follower']) {
  test(`a step changes the stage in place and leaves the focus on it, ${hash}`, async ({
    simulator,
  }) => {
    await simulator.enableAnimation();
    const { page, stage } = simulator;
    await simulator.open(`${hash}/3`);
    const broker = stage.getByRole('button', { name: /^Broker 2/ }).first();
    await broker.focus();
    const node = await broker.elementHandle();
    for (let step = 0; step < 4; step += 1) await page.keyboard.press('ArrowRight');
    await expect.poll(() => simulator.frame()).toBe(7);
    expect(await node.evaluate((one) => one === document.activeElement)).toBe(true);
  });
}

test('the pointer scrubs the timeline, and the URL follows without filling the history', async ({
  simulator,
}) => {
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

test('a URL with a step label opens that step’s frame', async ({ simulator }) => {
  await simulator.open(`${EXPERIMENT}/promote`);
  await expect(simulator.sentence).toContainText('reset to just broker 2');
  expect(await simulator.frame()).toBe(9);
});

test('an invalid URL says what is wrong and opens the first or the last scenario', async ({
  simulator,
}) => {
  for (const [hash, reason, title = 'ISR shrink, recovery and fencing in MiniKafka'] of [
    ['#/minikafka/no-such-lesson/3', 'no-such-lesson', 'Leader and followers'],
    [`${EXPERIMENT}/999`, '999'],
    [`${EXPERIMENT}/no-beat`, 'no-beat'],
    ['#/run/nobody/3', 'only in the browser that made the run'],
    ['#/kafka9/shrink-recover-fence/1', 'kafka9'],
    ['#/a/b/c/d', 'not expected after the model, scenario and frame'],
  ] as const) {
    // Each URL is opened as a link from outside, not typed over an open run.
    await simulator.page.goto('about:blank');
    await simulator.open(hash);
    await expect(simulator.page.getByTestId('failure')).toContainText(reason);
    await expect(simulator.title).toContainText(title);
  }
});

test('an invalid URL typed over an open run is replaced by the run’s URL', async ({
  page,
  simulator,
}) => {
  await simulator.open(`${EXPERIMENT}/3`);
  const address = page.url();
  await page.evaluate(() => {
    location.hash = '#/kafka/nope/0';
  });
  await expect(page.getByTestId('failure')).toContainText('nope');
  await expect(page).toHaveURL(address);
});

test('why answers for a broker, the high watermark and the ISR, and lets the selection go', async ({
  simulator,
}) => {
  await simulator.open(`${EXPERIMENT}/refuse`);
  await simulator.inspect(simulator.stage.getByTestId('broker-2'));
  await expect(simulator.sentence).toContainText('Broker 2 is not in the ISR');
  await expect(simulator.why).toContainText('1 > 0');
  await expect(simulator.why).toContainText('Caused by frame 3');
  await simulator.page.getByRole('button', { name: /Caused by frame 3/ }).click();
  await simulator.idle();
  expect(await simulator.frame()).toBe(3);
  await simulator.press('Escape');
  await expect(simulator.sentence).toContainText('Broker 2 leaves the ISR');
});

test('why says who holds the high watermark back', async ({ simulator }) => {
  await simulator.open(`${EXPERIMENT}/append`);
  await simulator.stage.getByTestId('high-watermark').press('Enter');
  await expect(simulator.sentence).toContainText('held at 0 by broker 2 (LEO 0)');
});

test('a prediction is judged by the model and shown', async ({ simulator }) => {
  await simulator.open(`${EXPERIMENT}/refuse`);
  const card = simulator.page.locator('#prediction');
  await card.getByRole('button', { name: '{1}', exact: true }).click();
  await expect(card).toContainText('The answer is: {1, 2}');
  const see = simulator.caption.getByRole('button', { name: 'Next' });
  await expect(see).toBeFocused();
  await card.getByRole('button', { name: 'Answer again' }).click();
  await expect(card.getByRole('button').first()).toBeFocused();
  await card.getByRole('button', { name: '{1}', exact: true }).click();
  await see.click();
  await expect(simulator.stage.getByTestId('isr')).toHaveAccessibleName(/^In-sync replicas: 1, 2;/);
});
