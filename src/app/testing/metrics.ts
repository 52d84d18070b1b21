import { expect } from 'vitest';
import { all, textOf } from './user';

/** A current value of the Metrics panel, which must be open. */
export function metric(name: string): string {
  const headers = all('metrics')[0]?.querySelectorAll('th') ?? [];
  const row = [...headers].find((header) => textOf(header) === name)?.parentElement;
  return textOf(row?.querySelectorAll('td')[1]);
}

export async function expectNumbers(numbers: Readonly<Record<string, number>>): Promise<void> {
  for (const [name, value] of Object.entries(numbers))
    await expect.poll(() => metric(name), { message: name }).toBe(String(value));
}
