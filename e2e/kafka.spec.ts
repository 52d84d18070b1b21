import { expect, test, type SimulatorPage } from './simulator-page';

test.beforeEach(({ simulator }) => simulator.stayPausedAfterActions());

/** Reads a number of the Metrics panel, which must be open. */
async function expectNumbers(
  simulator: SimulatorPage,
  numbers: Readonly<Record<string, number | string>>,
): Promise<void> {
  for (const [name, now] of Object.entries(numbers)) {
    const row = simulator.page
      .getByTestId('metrics')
      .getByRole('row')
      .filter({
        has: simulator.page.getByRole('rowheader', { name, exact: true }),
      });
    await expect(row.getByRole('cell').nth(1), name).toHaveText(String(now));
  }
}

/** Goes to a step of a scenario and opens the Metrics tab. */
async function atStep(simulator: SimulatorPage, scenario: string, beat: string): Promise<void> {
  await simulator.open(`#/kafka/${scenario}/${encodeURIComponent(beat)}`);
  await simulator.tab('Metrics');
}

/** Goes to the last frame of the open run. */
async function goToEnd(simulator: SimulatorPage): Promise<void> {
  await simulator.press('End');
  expect(await simulator.frame()).toBe(
    Number(await simulator.timeline.getAttribute('aria-valuemax')),
  );
}

/** Starts an empty run of Kafka from the top bar. */
async function freePlay(simulator: SimulatorPage): Promise<void> {
  await simulator.open('#/kafka/dead-follower/start');
  await simulator.sandbox();
  await expect(simulator.title).toHaveText('Sandbox, Apache Kafka');
  await simulator.idle();
}

/** Gives a command and shows its last frame. */
async function give(
  simulator: SimulatorPage,
  name: string,
  fields: Readonly<Record<string, string>>,
): Promise<void> {
  await simulator.command(name, fields);
  await simulator.press('End');
}

/** What a form offers to choose from: messages on their way, or running timers. */
async function offered(simulator: SimulatorPage, command: string, field: string) {
  await simulator.page.keyboard.press('/');
  const dialog = simulator.page.getByRole('dialog');
  await dialog.getByRole('button', { name: command, exact: true }).click();
  const labels = await dialog.getByLabel(field).first().locator('option').allInnerTexts();
  await simulator.page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
  return labels;
}

/** Drops the first message whose label in the form begins with `start`. */
async function drop(simulator: SimulatorPage, start: string): Promise<void> {
  const labels = await offered(simulator, 'drop message', 'Message');
  const label = labels.find((one) => one.startsWith(start));
  if (label === undefined) throw new Error(`${start} is not among ${labels.join('; ')}`);
  await give(simulator, 'drop message', { Message: label });
}

test.describe('the scenarios of Kafka', () => {
  test('a dead follower is fenced by the controller and later rejoins the ISR', async ({
    simulator,
  }) => {
    await atStep(simulator, 'dead-follower', 'no shrink');
    await expectNumbers(simulator, { 'ISR size': 3, 'partition epoch': 0, 'fenced brokers': 0 });
    await atStep(simulator, 'dead-follower', 'fenced');
    await expectNumbers(simulator, {
      'ISR size': 2,
      'partition epoch': 1,
      'leader epoch': 0,
      'fenced brokers': 1,
    });
    await goToEnd(simulator);
    await expectNumbers(simulator, {
      'ISR size': 3,
      'partition epoch': 2,
      'leader epoch': 0,
      'high watermark of broker 3': 2,
    });
  });

  test('a slow follower holds back the high watermark until the controller responds', async ({
    simulator,
  }) => {
    await atStep(simulator, 'slow-follower', 'proposed');
    await expectNumbers(simulator, { 'ISR size': 3, 'high watermark': 1, 'waiting requests': 1 });
    await atStep(simulator, 'slow-follower', 'granted');
    await expectNumbers(simulator, { 'ISR size': 2, 'high watermark': 1, 'partition epoch': 1 });
    await atStep(simulator, 'slow-follower', 'answered');
    await expectNumbers(simulator, { 'ISR size': 2, 'high watermark': 3, 'waiting requests': 0 });
    await goToEnd(simulator);
    await expectNumbers(simulator, { 'ISR size': 3, 'partition epoch': 2, 'LEO of broker 3': 3 });
  });

  test('a leader dies with a record that it alone had', async ({ simulator }) => {
    await atStep(simulator, 'leader-crash', 'leads');
    await expectNumbers(simulator, { leader: 2, 'leader epoch': 1, 'high watermark': 1 });
    await atStep(simulator, 'leader-crash', 'HW moves');
    await expectNumbers(simulator, { 'high watermark': 2, 'acknowledged and lost': 1 });
    await atStep(simulator, 'leader-crash', 'truncated');
    await expectNumbers(simulator, { 'LEO of broker 1': 2, 'LEO of broker 2': 3 });
    await goToEnd(simulator);
    await expectNumbers(simulator, { leader: 2, 'ISR size': 3, 'LEO of broker 1': 3 });
    await simulator.tab('Events');
    await expect(simulator.page.getByTestId('events')).toContainText('“a”, “b”, “d”');
  });

  test('ask for predictions that the model answers', async ({ simulator }) => {
    await simulator.open('#/kafka/slow-follower/before');
    const ask = simulator.page.getByRole('region', { name: 'Predict before you go on' });
    await expect(ask).toBeVisible();
    await simulator.page
      .locator('.choices')
      .getByRole('button', { name: '3', exact: true })
      .click();
    await expect(simulator.caption).toContainText(
      'an ISR shrink took effect as soon as the leader requested it',
    );
  });
});

test('the library says which model and version each scenario runs', async ({ simulator }) => {
  await simulator.open('#/kafka/dead-follower/start');
  const labels = (await simulator.library()).getByTestId('model');
  await expect(labels.first()).toHaveText('Kafka 4.4');
  await expect((await simulator.libraryRow('captured-set')).getByTestId('model')).toHaveText(
    'MiniKafka',
  );
  const texts = await labels.allTextContents();
  expect(texts.length).toBeGreaterThan(100);
  expect(texts.filter((text) => !/^(MiniKafka$|Kafka \d)/.test(text))).toEqual([]);
});

test('a reload keeps in-flight messages and timers, and the run continues as before', async ({
  simulator,
}) => {
  await freePlay(simulator);
  await give(simulator, 'produce', { Records: 'a', acks: 'all' });
  await give(simulator, 'advance clock', { Milliseconds: '3' });
  const seen = async () => ({
    frame: await simulator.frame(),
    sentence: await simulator.sentence.innerText(),
    messages: await offered(simulator, 'drop message', 'Message'),
    timers: await offered(simulator, 'set a timer', 'Timer'),
  });
  const before = await seen();
  expect(before.messages).toContain('FetchReply 1 → 3: 1 record, HW 0');
  expect(before.timers.length).toBeGreaterThan(5);
  await simulator.page.reload();
  await simulator.idle();
  expect(await seen()).toEqual(before);
  // The run continues: both followers get the record, and it is acknowledged.
  await simulator.press('e');
  await expect(simulator.title).toHaveText('Sandbox, Apache Kafka');
  await simulator.press('r');
  await simulator.press('End');
  await simulator.tab('Metrics');
  await expectNumbers(simulator, { 'high watermark': 1, 'waiting requests': 0 });
});

test('dropping a message changes the outcome of the run', async ({ simulator }) => {
  await freePlay(simulator);
  await give(simulator, 'produce', { Records: 'a', acks: 'all' });
  await give(simulator, 'advance clock', { Milliseconds: '3' });
  const fork = await simulator.frame();
  await give(simulator, 'advance clock', { Milliseconds: '1000' });
  await simulator.tab('Metrics');
  await expectNumbers(simulator, {
    'high watermark': 1,
    'waiting requests': 0,
    'LEO of broker 3': 1,
  });
  // Go back to where the response to broker 3 is in flight, and drop it.
  await simulator.press('Home');
  await simulator.press('ArrowRight', fork);
  expect(await simulator.frame()).toBe(fork);
  await drop(simulator, 'FetchReply 1 → 3');
  await expect(simulator.title).toContainText('Branch');
  await give(simulator, 'advance clock', { Milliseconds: '1000' });
  await expectNumbers(simulator, {
    'high watermark': 0,
    'waiting requests': 1,
    'LEO of broker 2': 1,
    'LEO of broker 3': 0,
  });
});

test('commands given during playback continue the run at its end', async ({ simulator }) => {
  await simulator.enableAnimation();
  await freePlay(simulator);
  for (const record of ['a', 'b']) {
    await simulator.command('produce', { Records: record, acks: '1' });
    await simulator.idle();
    await expect(simulator.sentence).toContainText(`“${record}”`);
  }
  // Pressed again while the first second is still playing.
  for (let second = 0; second < 3; second += 1) {
    await simulator.page.keyboard.press('r');
    await simulator.page.waitForTimeout(300);
  }
  await simulator.idle();
  await expect(simulator.title).toHaveText('Sandbox, Apache Kafka');
  await simulator.press('End');
  await expect(simulator.page.getByTestId('clock')).toHaveText('3.000 s');
});

test('changed settings start a new run, and an invalid one is reported at its field', async ({
  simulator,
}) => {
  await freePlay(simulator);
  await simulator.tab('Config');
  const form = simulator.page.getByTestId('config');
  await form.getByLabel('broker.session.timeout.ms').fill('1');
  await form.getByRole('button', { name: 'Start a run with these settings' }).click();
  await expect(form.locator('label').filter({ hasText: 'session' })).toContainText('is below');
  await form.getByLabel('broker.session.timeout.ms').fill('6000');
  await form.getByLabel('Kafka version').selectOption('3.6');
  await form.getByRole('button', { name: 'Start a run with these settings' }).click();
  await expect(simulator.title).toContainText('broker.session.timeout.ms 6000');
  await expect(simulator.title).toContainText('Kafka version 3.6');
});

test('the notes list the sources of a scenario', async ({ simulator }) => {
  await simulator.open('#/kafka/timed-out-and-read');
  await simulator.press('n');
  const sources = simulator.page.getByTestId('sources');
  await expect(sources).toContainText('Recording named/inflight-below-min-timeout');
  const issue = sources.getByRole('link', { name: 'KAFKA-15583' });
  await expect(issue).toHaveAttribute('href', 'https://issues.apache.org/jira/browse/KAFKA-15583');
  for (const link of await sources.getByRole('link').all()) {
    await expect(link).toHaveAttribute('target', '_blank');
    await expect(link).toHaveAttribute('rel', 'noopener');
  }
});

test('a prediction says when the choice would be right and which belief it corrects', async ({
  simulator,
}) => {
  await simulator.open('#/kafka/timed-out-and-read/shrunk');
  const card = simulator.page.locator('#prediction');
  await expect(card).not.toContainText('Common misconception');
  await card.getByRole('button', { name: 'NOT_ENOUGH_REPLICAS_AFTER_APPEND' }).click();
  await expect(card).toContainText('Your answer would be right if the high watermark passed “b”');
  await expect(card).toContainText(
    'Common misconception: “If the ISR drops below min.insync.replicas',
  );
  await expect(card).toContainText(
    'In Kafka 4.4: Since Kafka 3.7, the high watermark stops advancing',
  );
});
