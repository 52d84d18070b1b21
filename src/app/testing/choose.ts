import { vi } from 'vitest';
import { fill, find } from './user';

/** Chooses an option of a `<select bind:value>`. Svelte looks for `:checked`, which no option matches in happy-dom. */
export async function choose(part: Promise<Element>, text: string): Promise<void> {
  const select = (await find(part)) as HTMLSelectElement;
  const checked = vi
    .spyOn(select, 'querySelector')
    .mockImplementation(() => select.options[select.selectedIndex] ?? null);
  await fill(select, text);
  checked.mockRestore();
}
