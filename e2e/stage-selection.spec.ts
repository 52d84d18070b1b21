import type { Locator } from '@playwright/test';
import { expect, test, type SimulatorPage } from './simulator-page';

/** Two client messages and a fetch response are in flight, and a fetch waits at the leader. */
const BUSY = '#/kafka/leader-crash/20';

function mark(simulator: SimulatorPage, name: RegExp): Locator {
  return simulator.stage.getByRole('button', { name }).first();
}

test('arrow keys move through the messages and logs of the stage', async ({ simulator }) => {
  await test.step('messages that travel together can each be clicked, and Down goes to the next', async () => {
    await simulator.open('#/kafka/commit-takes-two-fetches/5');
    const messages = simulator.stage.getByTestId('fetch');
    await expect(messages).toHaveCount(2);
    for (const message of await messages.all()) {
      await message.click();
      await expect(message).toHaveAttribute('aria-pressed', 'true');
      await simulator.press('Escape');
    }
    await messages.first().press('ArrowDown');
    await expect(messages.nth(1)).toBeFocused();
  });

  await test.step('Down enters a log at its newest record', async () => {
    await simulator.open(BUSY);
    const broker = simulator.stage.getByTestId('broker-1');
    await broker.press('ArrowDown');
    await expect(mark(simulator, /^Record b at offset 1 of broker 1/)).toBeFocused();
    await simulator.press('ArrowDown');
    await expect(mark(simulator, /^Record a at offset 0 of broker 1/)).toBeFocused();
    await simulator.press('Escape');
    await expect(broker).toBeFocused();
  });
});
