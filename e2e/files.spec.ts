import type { Page } from '@playwright/test';
import { PLAYLIST, TYPED_RUN } from '#documents/files/testing/samples';
import { paste } from './paste';
import { expect, test } from './simulator-page';

/** Dispatches a drag event that carries one file. */
async function drag(page: Page, type: string, name: string, content: Buffer) {
  await page.evaluate(
    (given) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([Uint8Array.from(given.bytes)], given.name));
      document.body.dispatchEvent(
        new DragEvent(given.type, { dataTransfer, bubbles: true, cancelable: true }),
      );
    },
    { type, name, bytes: [...content] },
  );
}

test('any kind of file opens by drop, paste and either picker', async ({ simulator }) => {
  const { page } = simulator;
  await simulator.open('#/kafka/slow-follower');
  const run = Buffer.from(`\ufeff${TYPED_RUN}`, 'utf16le');
  const hint = page.getByText('Drop a run, a lesson, a talk, saved work or Kafka logs');
  await drag(page, 'dragenter', 'dropped.json', run);
  await expect(hint).toBeVisible();
  await drag(page, 'drop', 'dropped.json', run);
  await expect(hint).toBeHidden();
  await expect(simulator.title).toContainText('dropped');

  await paste(page.locator('body'), TYPED_RUN.replace('"ms"', '"mss"'));
  await expect(page.getByTestId('failure')).toContainText(
    /Cannot open the pasted text \(line 6, column 31\).*You may mean “ms”/,
  );
  await paste(page.locator('body'), TYPED_RUN);
  await expect(simulator.title).toContainText('Untitled run');

  await simulator.openLearn();
  await paste(
    page.locator('input[type="search"]').first(),
    TYPED_RUN.replace('"config"', '"title": "Typed", "config"'),
  );
  await simulator.openWork();
  const file = { mimeType: 'application/json', name: 'picked.json' };
  await page.getByLabel('Open a file').setInputFiles({ ...file, buffer: Buffer.from(PLAYLIST) });
  await expect(page.getByTestId('editor').getByRole('heading')).toHaveText('Monday’s talk');
  await simulator.open('#/teach');
  await expect(page.getByTestId('my-lessons')).toContainText('Monday’s talk');
  await page.getByLabel('Open a file').setInputFiles({ ...file, buffer: run });
  await expect(simulator.title).toContainText('picked');

  // The text that was pasted into the search field opened nothing.
  await simulator.openWork();
  await expect(page.getByRole('button', { name: /^Save .* as a file/ })).toHaveCount(3);
});
