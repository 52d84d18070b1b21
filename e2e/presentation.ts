import type { Page } from '@playwright/test';
import { expect, SimulatorPage } from './simulator-page';

/** The caption of the audience view. */
export const audienceCaption = (page: Page) => page.getByTestId('room-sentence');
export const currentStep = (page: Page) => page.getByTestId('step-name');

/** Opens a URL and starts presenting. */
export async function present(simulator: SimulatorPage, hash: string): Promise<void> {
  await simulator.open(hash);
  await simulator.page.keyboard.press('p');
  await expect(currentStep(simulator.page)).toBeVisible();
}

/** Opens the presenter window from the audience view, and returns it once both are connected. */
export async function openPresenterWindow(simulator: SimulatorPage): Promise<SimulatorPage> {
  const opening = simulator.page.context().waitForEvent('page');
  await simulator.page.keyboard.press('o');
  const presenter = new SimulatorPage(await opening);
  await expect(presenter.page.getByTestId('room-state')).toContainText('Audience view connected');
  return presenter;
}

/** Chooses a what-if in either window. */
export async function askWhatIf(page: Page, broker: number, what: string): Promise<void> {
  await page.getByRole('button', { name: 'What if…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: new RegExp(`^Broker ${broker}`) }).click();
  await dialog.getByRole('button', { name: `What if broker ${broker} ${what}?` }).click();
}
