import { savedFile } from './saved-file';
import { expect, type SimulatorPage } from './simulator-page';

/** The editor as an author uses it. */
export function editorOf(simulator: SimulatorPage) {
  const { page } = simulator;
  const panel = page.getByTestId('editor');
  const text = panel.getByRole('textbox');
  const button = (name: string) => panel.getByRole('button', { name, exact: true });
  async function saved(): Promise<void> {
    await expect(panel.getByTestId('save-status')).toHaveText('Saved in this browser');
    await simulator.idle();
  }
  /** Presses a button, and then an item in each menu that follows. */
  async function add(first: string, ...items: readonly (string | RegExp)[]): Promise<void> {
    await button(first).click();
    for (const name of items) await page.getByRole('menuitem', { name }).first().click();
    await simulator.idle();
    await saved();
  }
  return {
    panel,
    text,
    button,
    saved,
    add,
    message: panel.getByTestId('editor-message'),
    line: (words: string | RegExp) => text.locator('.cm-line', { hasText: words }),
    async type(typed: string): Promise<void> {
      await page.keyboard.insertText(typed);
      await saved();
    },
    /** The whole text. Only the lines in view are in the page. */
    source: () => savedFile(page, () => add('More', 'Download as Markdown')),
  };
}
