import type { Page } from '@playwright/test';
import { codeOf } from '#tools/drills/homework/homework-format';

/** The route of a homework with one drill. */
export async function homeworkHash(): Promise<string> {
  const tasks = [{ kind: 'drill', id: 'paged-again', contentVersion: 3 }] as const;
  return `#/homework/${await codeOf({ title: '', tasks })}`;
}

/** Enters a name and gives the right answer. */
export async function doHomework(page: Page): Promise<void> {
  await page.getByLabel('Your name').fill('Ana');
  await page.getByRole('button', { name: 'Begin' }).click();
  await page.getByRole('link', { name: 'Paged again' }).click();
  await page.getByRole('button', { name: 'Nothing is wrong' }).click();
  await page.getByRole('button', { name: 'Show what happened' }).click();
}
