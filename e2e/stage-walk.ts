import type { Page } from '@playwright/test';

/** What the main layout shows at one frame. */
export interface StageSnapshot {
  readonly frame: number;
  /** Name of the step that ends at this frame, if there is one. */
  readonly step: string | null;
  /** The accessible names of the stage and its parts, one per line. */
  readonly description: string;
}

/**
 * Goes from the playhead to the end of the open run, frame by frame or step by step, and reads the stage each time.
 * The loop runs in the page, because a round trip to the test for each frame would cost more than the frame.
 */
export async function walkStage(
  page: Page,
  by: 'frame' | 'step',
): Promise<readonly StageSnapshot[]> {
  return await page.evaluate(
    async (key) => {
      const find = (selector: string): Element => {
        const element = document.querySelector(selector);
        if (element === null) throw new Error(`The page has no ${selector}.`);
        return element;
      };

      const timeline = (name: string): string => find('[role="slider"]').getAttribute(name) ?? '';
      const currentFrame = (): number => Number(timeline('aria-valuenow'));
      // The slider and the stage change together. Waiting for `data-idle` would also wait for the URL, at every step.
      // A question takes its turn on its step's frame, and then the key is pressed again.
      const leave = async (frame: number): Promise<void> => {
        const isAsking = (): boolean => document.querySelector('#prediction') !== null;
        while (currentFrame() <= frame) {
          const wasAsking = isAsking();
          document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
          while (currentFrame() <= frame && isAsking() === wasAsking)
            await new Promise(requestAnimationFrame);
        }
      };

      const snapshots: StageSnapshot[] = [];
      for (;;) {
        const frame = currentFrame();
        const stage = find('[data-testid="stage"]');
        snapshots.push({
          frame,
          step: /, step (.*)$/.exec(timeline('aria-valuetext'))?.[1] ?? null,
          description: [...stage.querySelectorAll('svg.stage, svg.stage [aria-label]')]
            .map((part) => part.getAttribute('aria-label'))
            .join('\n'),
        });
        if (frame === Number(timeline('aria-valuemax'))) return snapshots;
        await leave(frame);
      }
    },
    by === 'frame' ? 'ArrowRight' : 'PageDown',
  );
}
