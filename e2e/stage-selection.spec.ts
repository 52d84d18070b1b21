import type { Locator } from '@playwright/test';
import { violationsInBothThemes } from './axe';
import { expect, test, type SimulatorPage } from './simulator-page';

/** Two client messages and a fetch response are in flight, and a fetch waits at the leader. */
const BUSY = '#/kafka/leader-crash/20';

function mark(simulator: SimulatorPage, name: RegExp): Locator {
  return simulator.stage.getByRole('button', { name }).first();
}

const facts = (simulator: SimulatorPage) => simulator.why.getByLabel('Details');

test('every kind of mark can be inspected with the keyboard', async ({ simulator }) => {
  await simulator.open(BUSY);
  await simulator.inspect(mark(simulator, /^FetchReply from broker 1 to broker 2/));
  await expect(simulator.sentence).toContainText('1 record, HW 1');
  await simulator.stage.getByTestId('pin-3').press('Enter');
  await expect(simulator.sentence).toContainText('is waiting for records on broker 1');
  await expect(facts(simulator)).toContainText('last fetched epoch');
  await mark(simulator, /^Produce request b/).press('Enter');
  await expect(facts(simulator)).toContainText('due');
  await simulator.inspect(mark(simulator, /^Broker 1, running/));
  await expect(facts(simulator)).toContainText('broker 2');
  await simulator.inspect(mark(simulator, /^The controller is running/));
  await expect(simulator.sentence).toContainText('broker 1 as the leader');
});

test('Down enters the metadata log, Up and Down move in it, and Escape leaves it', async ({
  simulator,
}) => {
  await simulator.open(BUSY);

  await simulator.showDetail('Internals');
  const controller = simulator.stage.getByTestId('controller-card');
  await controller.press('ArrowDown');
  await expect(mark(simulator, /^Metadata record 3/)).toBeFocused();
  await simulator.press('ArrowDown');
  await expect(mark(simulator, /^Metadata record 2/)).toBeFocused();
  await simulator.press('ArrowUp');
  await expect(mark(simulator, /^Metadata record 3/)).toBeFocused();
  await simulator.press('Escape');
  await expect(controller).toBeFocused();
  await mark(simulator, /^Metadata record 3/).press('Enter');
  await expect(simulator.sentence).toContainText('Metadata record 3 specifies broker 1 as leader');
});

test('Down enters a log at its newest record', async ({ simulator }) => {
  await simulator.open(BUSY);
  const broker = simulator.stage.getByTestId('broker-1');
  await broker.press('ArrowDown');
  await expect(mark(simulator, /^Record b at offset 1 of broker 1/)).toBeFocused();
  await simulator.press('ArrowDown');
  await expect(mark(simulator, /^Record a at offset 0 of broker 1/)).toBeFocused();
  await simulator.press('Escape');
  await expect(broker).toBeFocused();
});

test('messages that travel together can each be clicked, and Down goes to the next', async ({
  simulator,
}) => {
  await simulator.open('#/kafka/second-fetch/5');
  const messages = simulator.stage.getByTestId('flight');
  await expect(messages).toHaveCount(2);
  for (const message of await messages.all()) {
    await message.getByTestId('message-label').click();
    await expect(message).toHaveAttribute('aria-pressed', 'true');
    await simulator.press('Escape');
  }
  await messages.first().press('ArrowDown');
  await expect(messages.nth(1)).toBeFocused();
});

test('a response that has arrived stays in the still, and Why explains it', async ({
  simulator,
}) => {
  await simulator.open('#/kafka/a-late-answer/24');
  await simulator.inspect(mark(simulator, /^ProduceReply/));
  await expect(simulator.sentence).toContainText(
    'ProduceReply from broker 2 to a client: offset 0',
  );
  await expect(facts(simulator)).toContainText('base offset');
});

test('a phone keeps the pins, the lag ring and the controller', async ({ simulator }) => {
  await simulator.page.setViewportSize({ width: 390, height: 844 });
  await simulator.open('#/kafka/slow-follower/38');
  for (const testId of ['pin-2', 'pin-3', 'lag', 'min-isr'])
    await expect(simulator.stage.getByTestId(testId)).toBeInViewport();
  await simulator.inspect(simulator.stage.getByTestId('controller-card'));
  await expect(facts(simulator)).toContainText('record 3');
});

for (const [scenario, count] of [
  ['kafka/leader-crash', 17],
  ['minikafka/shrink-recover-fence', 13],
] as const) {
  test(`the legend of ${scenario} draws each of its marks`, async ({ simulator }) => {
    await simulator.open(`#/${scenario}/3`);
    await simulator.page.keyboard.press('?');
    const marks = simulator.page.getByTestId('marks').getByRole('listitem');
    await expect(marks).toHaveCount(count);
    await expect(marks.filter({ has: simulator.page.locator('svg > *') })).toHaveCount(count);
  });
}

test('axe finds nothing on the stage or in the legend', async ({ simulator, page }) => {
  test.setTimeout(120_000);
  const stage = { within: '[data-testid="stage"]' };
  await simulator.open('#/kafka/planned-move/20');
  expect(await violationsInBothThemes(page, stage), 'a rejection').toEqual([]);
  await simulator.open(BUSY);
  await simulator.showDetail('Internals');
  expect(await violationsInBothThemes(page, stage), 'Internals').toEqual([]);
  await page.keyboard.press('?');
  await expect(page.getByTestId('marks')).toBeVisible();
  expect(await violationsInBothThemes(page, { within: 'dialog' }), 'legend').toEqual([]);
});
