import type { Locator } from '@playwright/test';

/** Pastes text. Firefox ignores the `clipboardData` given to an event's constructor, so it is defined afterwards. */
export async function paste(target: Locator, text: string): Promise<void> {
  await target.evaluate((element, pasted) => {
    const value = new DataTransfer();
    value.setData('text/plain', pasted);
    const event = new Event('paste', { bubbles: true });
    element.dispatchEvent(Object.defineProperty(event, 'clipboardData', { value }));
  }, text);
}
