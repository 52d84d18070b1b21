import type { Page } from '@playwright/test';
import type { Point } from '#app/ui/layout/geometry';

/** What the main layout shows at one frame. */
export interface StageSnapshot {
  readonly frame: number;
  /** Name of the step that ends at this frame, if there is one. */
  readonly step: string | null;
  /** The accessible names of the stage and its parts, one per line. */
  readonly description: string;
  /** Texts that overlap, leave the stage or are crossed by an arrow. */
  readonly layoutProblems: readonly string[];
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
      const isFirefox = navigator.userAgent.includes('Firefox');

      /** In the cluster view, a message's label lies on its arrow, and hides it with an opaque background. */
      const isBehindLabel = (arrow: Element, { x, y }: Point, text: Element): boolean => {
        const background = text.previousElementSibling;
        if (!background?.matches('[data-testid="cluster-view"] [data-testid="flight"] rect'))
          return false;
        const { fill, fillOpacity, opacity } = getComputedStyle(background);
        const isOpaque = fill.startsWith('rgb(') && fillOpacity === '1' && opacity === '1';
        const isAbove =
          arrow.compareDocumentPosition(background) === Node.DOCUMENT_POSITION_FOLLOWING;
        const { left, right, top, bottom } = background.getBoundingClientRect();
        return isOpaque && isAbove && x > left && x < right && y > top && y < bottom;
      };

      const layoutProblems = (stage: Element): readonly string[] => {
        const bounds = stage.getBoundingClientRect();
        // Firefox measures a text as high as its font's tallest accented letter, so consecutive lines would overlap.
        const boxOf = (node: SVGTextElement): DOMRect => {
          const { x, y, width, height } = node.getBoundingClientRect();
          const isRotated = (node.getScreenCTM()?.b ?? 0) !== 0;
          if (!isFirefox || isRotated || height === 0) return new DOMRect(x, y, width, height);
          const size = parseFloat(getComputedStyle(node).fontSize);
          const { d: scale = 1, f: top = bounds.y } = node.getScreenCTM() ?? {};
          const baseline = top + scale * (node.y.baseVal[0]?.value ?? 0);
          return new DOMRect(x, baseline - 0.93 * size * scale, width, 1.165 * size * scale);
        };
        // On a tilted card, upright boxes overlap although the words do not.
        const tiltOf = (node: SVGTextElement): number => node.getScreenCTM()?.b ?? 0;
        const boxIn = (frame: SVGTextElement, node: SVGTextElement): DOMRect => {
          const { x, y, width, height } = node.getBBox();
          const corner = new DOMPoint(x, y)
            .matrixTransform(node.getScreenCTM() ?? undefined)
            .matrixTransform(frame.getScreenCTM()?.inverse());
          return new DOMRect(corner.x, corner.y, width, height);
        };
        const texts = [...stage.querySelectorAll('text')]
          .map((node) => ({
            text: node.textContent.trim(),
            box: boxOf(node),
            node,
          }))
          .filter(({ text, box }) => text !== '' && box.width > 0);
        const problems = [...stage.querySelectorAll('svg *')]
          .filter((node) => !(node instanceof SVGElement))
          .map((node) => `not an SVG element: ${node.localName}`);
        if (texts.length === 0) problems.push('the stage is empty');
        const arrowPoints = [
          ...stage.querySelectorAll<SVGPathElement>('[data-testid="arrow"]'),
        ].flatMap((path) => {
          const matrix = path.getScreenCTM() ?? undefined;
          return Array.from({ length: Math.floor(path.getTotalLength() / 8) }, (_, at) => {
            const { x, y } = path.getPointAtLength(8 * at + 4);
            return { path, point: new DOMPoint(x, y).matrixTransform(matrix) };
          });
        });
        texts.forEach(({ text, box, node }, index) => {
          const outside =
            box.left < bounds.left - 1 ||
            box.right > bounds.right + 1 ||
            box.top < bounds.top - 1 ||
            box.bottom > bounds.bottom + 1;
          if (outside) problems.push(`outside: ${text}`);
          const inset = 0.2 * box.height;
          if (
            arrowPoints.some(
              ({ path, point: { x, y } }) =>
                x > box.left &&
                x < box.right &&
                y > box.top + inset &&
                y < box.bottom - inset &&
                !isBehindLabel(path, { x, y }, node),
            )
          )
            problems.push(`an arrow crosses: ${text}`);
          for (const other of texts.slice(index + 1)) {
            const [one, two] =
              tiltOf(node) !== 0 && tiltOf(node) === tiltOf(other.node)
                ? [boxIn(node, node), boxIn(node, other.node)]
                : [box, other.box];
            const width = Math.min(one.right, two.right) - Math.max(one.left, two.left);
            const height = Math.min(one.bottom, two.bottom) - Math.max(one.top, two.top);
            // A text's box includes the space above and below its letters.
            if (width > 1.5 && height > 0.3 * one.height)
              problems.push(`overlap: ${text} / ${other.text}`);
          }
        });
        return problems;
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
          layoutProblems: layoutProblems(stage),
        });
        if (frame === Number(timeline('aria-valuemax'))) return snapshots;
        await leave(frame);
      }
    },
    by === 'frame' ? 'ArrowRight' : 'PageDown',
  );
}
