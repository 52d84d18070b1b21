import type { Locator } from '@playwright/test';
import { expect, type SimulatorPage } from './simulator-page';

export function menuItem({ page }: SimulatorPage, name: string): Locator {
  return page.getByRole('menuitem', { name, exact: true });
}

/** Opens the menu of a mark on the stage with the keyboard, such as `broker-2`. */
export async function openMenuOf(simulator: SimulatorPage, testId: string): Promise<void> {
  await simulator.stage.getByTestId(testId).first().press('Enter');
  await expect(simulator.page.getByTestId('menu')).toBeVisible();
}

/** Chooses an item of the open menu, and goes to the last frame of its command. */
async function choose(simulator: SimulatorPage, name: string): Promise<void> {
  await menuItem(simulator, name).click();
  await simulator.idle();
  await simulator.press('End');
}

/** Chooses an item of the sandbox bar's Run until menu. */
export async function runUntil(simulator: SimulatorPage, condition: string): Promise<void> {
  await simulator.page.getByRole('button', { name: 'Run until', exact: true }).click();
  await choose(simulator, condition);
}

/** Starts an empty Kafka cluster of three brokers, from a branch of a lesson. */
export async function newKafkaSandbox(simulator: SimulatorPage): Promise<void> {
  await simulator.open('#/kafka/dead-follower/start');
  await simulator.press('b');
  await simulator.page.getByTestId('sandbox-bar').getByRole('button', { name: 'More' }).click();
  await menuItem(simulator, 'New empty Apache Kafka run').click();
  await expect(simulator.title).toHaveText('Sandbox, Apache Kafka');
  await simulator.idle();
}
