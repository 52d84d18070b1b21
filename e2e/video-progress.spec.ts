import { expect, FULL, test } from './simulator-page';

test('the progress of an export counts encoded frames', FULL, async ({ simulator, page }) => {
  // Firefox encodes WebM at only a few frames a second.
  test.slow();
  // Records how many frames each progress text claims, and how many the encoder had reported by then.
  await page.addInitScript(() => {
    const counts = { encoded: 0, shown: [] as (readonly [shown: number, encoded: number])[] };
    Object.assign(window, { counts });
    window.Worker = class extends Worker {
      constructor(url: string | URL, options?: WorkerOptions) {
        super(url, options);
        this.addEventListener(
          'message',
          ({ data }: MessageEvent<{ type?: string; frames: number }>) => {
            if (data.type === 'encoded') counts.encoded += data.frames;
          },
        );
      }
    };
    new MutationObserver(() => {
      const bar = document.querySelector<HTMLProgressElement>('dialog progress');
      if (bar !== null) counts.shown.push([bar.value, counts.encoded]);
    }).observe(document, { subtree: true, attributes: true, characterData: true });
  });
  await simulator.open('#/minikafka/shrink-recover-fence/9');
  await page.keyboard.press('v');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('radio', { name: 'WebM' }).check();
  await dialog.getByLabel('Size').selectOption('360');
  await dialog.getByLabel('Speed').selectOption('4');
  await dialog.getByLabel('First frame').fill('8');
  await dialog.getByLabel('Last frame').fill('9');
  await dialog.getByRole('button', { name: 'Export' }).click();
  await expect(dialog.locator('video')).toBeVisible({ timeout: test.info().timeout });
  const { shown } = await page.evaluate(
    () => (window as unknown as { counts: { shown: [number, number][] } }).counts,
  );
  expect(new Set(shown.map(([frames]) => frames)).size).toBeGreaterThan(10);
  expect(shown.filter(([frames, encoded]) => frames > encoded)).toEqual([]);
});
