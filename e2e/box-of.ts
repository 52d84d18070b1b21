import type { Locator } from '@playwright/test';

export async function boxOf(part: Locator): Promise<DOMRect> {
  return await part.evaluate((node) => node.getBoundingClientRect().toJSON() as DOMRect);
}
