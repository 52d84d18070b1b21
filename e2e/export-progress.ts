import { expect, type Page } from '@playwright/test';

/** Records how many frames each progress bar shows, and how many the encoder had reported by then. */
export async function watchProgress(page: Page): Promise<void> {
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
}

export async function expectProgressOfEncodedFrames(page: Page): Promise<void> {
  const { shown } = await page.evaluate(
    () => (window as unknown as { counts: { shown: [number, number][] } }).counts,
  );
  expect(new Set(shown.map(([frames]) => frames)).size).toBeGreaterThan(10);
  expect(shown.filter(([frames, encoded]) => frames > encoded)).toEqual([]);
}
