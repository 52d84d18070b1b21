import type { Page } from '@playwright/test';
import { expect } from './simulator-page';

export const KAFKA_SCENARIO = '#/kafka/slow-follower';

/** Opens an embed as a top-level page. It behaves the same inside an iframe. */
export async function openEmbed(page: Page, query: string, hash = KAFKA_SCENARIO): Promise<void> {
  await page.goto(`./?embed=1${query}${hash}`);
  await expect(page.locator('[data-idle="true"]')).toBeVisible();
}

/** Number of the frame at the playhead. */
export async function currentFrame(page: Page): Promise<number> {
  return Number(await page.getByRole('slider').getAttribute('aria-valuenow'));
}
