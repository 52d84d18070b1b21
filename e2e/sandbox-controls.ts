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
