import type { Command } from '#sim/core/command';
import { busyRunFile, enlarged, TEN_MINUTES } from '#worker/testing/long-runs';
import { savedFile } from './saved-file';
import { expect, test, type SimulatorPage } from './simulator-page';

/** Leaves the page at the URL of a stored run with these commands, without replaying them. */
async function storeRun(
  simulator: SimulatorPage,
  run: { commands: readonly Command[]; frames: number },
): Promise<void> {
  const { page } = simulator;
  await simulator.open('#/work');
  await page.getByLabel('Open a file').setInputFiles({
    name: 'busy.json',
    mimeType: 'application/json',
    buffer: Buffer.from(busyRunFile([], true)),
  });
  await expect(page).toHaveURL(/run-\w+/);
  await simulator.idle();
  const runId = /run-[\w-]+/.exec(page.url())?.[0] ?? '';
  const readAndWrite = (puts: readonly (readonly [string, string])[]) =>
    page.evaluate(
      ([key, entries]) =>
        new Promise<unknown>((resolve) => {
          const opening = indexedDB.open('isrscope');
          opening.onsuccess = () => {
            const transaction = opening.result.transaction('keyval', 'readwrite');
            const store = transaction.objectStore('keyval');
            for (const [name, text] of entries) store.put(text, name);
            const head = store.get(key);
            transaction.oncomplete = () => {
              resolve(head.result);
            };
          };
        }),
      [`run/${runId}`, puts] as const,
    );
  await readAndWrite(enlarged(runId, await readAndWrite([]), run));
}

test('a stored run over the frame limit is not restored, but can be saved, asked for and deleted', async ({
  page,
  simulator,
}) => {
  await storeRun(simulator, { commands: [TEN_MINUTES, TEN_MINUTES], frames: 1_886_000 });
  await page.reload();
  const banner = page.getByTestId('failure');
  await expect(banner).toContainText('exceeds the limit of 500,000 frames');
  const saved = await savedFile(page, () =>
    banner.getByRole('button', { name: 'Save the run as a file' }).click(),
  );
  expect(JSON.parse(saved)).toMatchObject({ title: 'Busy', commands: [TEN_MINUTES, TEN_MINUTES] });
  await banner.getByRole('button', { name: 'Open anyway' }).click();
  await expect(page.getByRole('progressbar', { name: 'Replaying “Busy”…' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(banner).toContainText('You cancelled opening “Busy”');
  await banner.getByRole('button', { name: 'Delete…' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete', exact: true }).click();
  await expect(banner).toBeHidden();
  await expect(await simulator.openWork()).not.toContainText('Busy');
});
