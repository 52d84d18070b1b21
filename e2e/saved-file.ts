import { readFile } from 'node:fs/promises';
import { expect, type Page } from '@playwright/test';

/** Text of the file that the page saves when `act` is done. */
export async function savedFile(page: Page, act: () => Promise<void>): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), act()]);
  expect(await download.failure()).toBeNull();
  return await readFile(await download.path(), 'utf8');
}
