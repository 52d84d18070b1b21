import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Page } from '@playwright/test';
import { compile } from '#content/compiler/compile';
import type { Scenario } from '#documents/lessons/scenario';
import { expect, type SimulatorPage } from './simulator-page';
import { present } from './presentation';

/** What a walk through one scenario found. */
interface Walked {
  readonly steps: number;
  readonly questions: number;
  readonly problems: readonly string[];
}

/** Presents a lesson of the course to its end, and returns the layout problems. See `walk` for the options. */
export async function presentationProblems(
  simulator: SimulatorPage,
  id: string,
  { minFontPx, small = false }: { minFontPx: number; small?: boolean },
): Promise<readonly string[]> {
  const file = resolve('src/content/course', `${id}.md`);
  const { config, steps, conclusion, tryIt } = compile(file, 'lesson', (path) =>
    readFileSync(path, 'utf8'),
  ) as Scenario;
  await present(simulator, `#/kafka/${id}/0`);
  await expect(simulator.stage.locator('svg text', { hasText: /\S/ }).first()).toBeVisible();
  const walked = await walk(simulator.page, { least: minFontPx, small, brokers: config.brokers });
  // No step or question was left out. The opening counts as a step, and so do a lesson's takeaway and its Try it.
  expect(walked).toMatchObject({
    steps:
      1 +
      [conclusion, tryIt].filter(Boolean).length +
      steps.filter(({ beat }) => beat !== undefined).length,
    questions: steps.filter(({ question }) => question !== undefined).length,
  });
  return walked.problems;
}

/**
 * Goes through the open scenario with PageDown and reports texts that are clipped, overlap or are too small. The loop
 * runs in the page to save round trips. The font size `least` applies at a width of 1280 and scales with the window, unless
 * the window is `small`.
 */
async function walk(
  page: Page,
  options: { least: number; small: boolean; brokers: readonly number[] },
): Promise<Walked> {
  return await page.evaluate(async ({ least, small, brokers }) => {
    interface Seen {
      readonly text: string;
      readonly box: DOMRect;
      /** On the stage, not below it. */
      readonly drawn: boolean;
      /** The scrolling box of a Try it, if the text is in it. */
      readonly panel: HTMLElement | null;
      readonly px: number;
    }
    const { innerWidth: width, innerHeight: height } = window;
    const unit = small ? 1 : Math.min(width / 1280, height / 720);
    const leastDrawn = small ? 11 : 18 * unit;
    const showsSlide = (): boolean => document.querySelector('[data-testid="slide"]') !== null;
    /** The box that a text has to stay in: in a small window that of stage or words, what scrolls included. */
    const boundsOf = ({
      drawn,
      panel,
    }: Seen): { top: number; bottom: number; left: number; right: number } => {
      if (showsSlide()) return { top: -1, bottom: height + 1, left: -1, right: width + 1 };
      if (!small) {
        const isTryIt = document.querySelector('[data-testid="try-it"]') !== null;
        const stageBottom = (height * (isTryIt ? 548 : 540)) / 720;
        return {
          top: drawn ? -1 : stageBottom - 1,
          bottom: drawn ? stageBottom + 1 : height,
          left: -1,
          right: width + 1,
        };
      }
      const part =
        panel ?? document.querySelector(drawn ? '[data-testid="stage"] > .part' : 'main > .lower');
      if (part === null) return { top: 0, bottom: 0, left: 0, right: 0 };
      const { left, right, top } = part.getBoundingClientRect();
      const from = top - part.scrollTop;
      return {
        top: from - 1,
        bottom: from + part.scrollHeight + 1,
        left: left - 1,
        right: right + 1,
      };
    };

    const textsOf = (main: Element): readonly Seen[] => {
      const seen: Seen[] = [];
      const walker = document.createTreeWalker(main, NodeFilter.SHOW_TEXT);
      for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
        const parent = node.parentElement;
        const text = (node.textContent ?? '').trim().slice(0, 40);
        const isVisible = parent?.checkVisibility({
          opacityProperty: true,
          visibilityProperty: true,
        });
        if (parent === null || text === '' || !isVisible) continue;
        const range = document.createRange();
        range.selectNodeContents(node);
        // The stage is drawn in its own units, which its viewBox scales.
        const matrix = parent instanceof SVGGraphicsElement ? parent.getScreenCTM() : null;
        // A zone's name is turned by a right angle.
        const panel = parent.closest('[data-testid="try-it"]')?.parentElement ?? null;
        const zoom = panel === null ? 1 : parseFloat(getComputedStyle(panel).scale) || 1;
        const scale = matrix === null ? zoom : Math.hypot(matrix.a, matrix.b);
        const px = parseFloat(getComputedStyle(parent).fontSize) * scale;
        const drawn = parent.closest('svg') !== null || panel !== null;
        for (const box of range.getClientRects()) {
          if (box.width >= 1) seen.push({ text, box, drawn, panel, px });
        }
      }
      return seen;
    };
    const isOutside = (seen: Seen): boolean => {
      const { box } = seen;
      // Ascenders and descenders are within, the line's own leading need not be.
      const inner = box.height * 0.15;
      const { top, bottom, left, right } = boundsOf(seen);
      return (
        box.top + inner < top || box.bottom - inner > bottom || box.left < left || box.right > right
      );
    };
    const isOn = (a: Seen, b: Seen): boolean => {
      if (a.drawn && b.drawn && a.text === b.text) return false;
      const wide = Math.min(a.box.right, b.box.right) - Math.max(a.box.left, b.box.left);
      const high =
        Math.min(a.box.bottom - a.box.height * 0.2, b.box.bottom - b.box.height * 0.2) -
        Math.max(a.box.top + a.box.height * 0.2, b.box.top + b.box.height * 0.2);
      return wide > 1 && high > 1;
    };
    const isDrawn = (broker: number): boolean => {
      const row = document.querySelector(`main [data-key="head ${broker}"]`);
      // A row has at least a name and a role.
      return row !== null && textsOf(row).length >= 2;
    };
    const isCutOff = (broker: number): boolean => {
      const bottomOf = (selector: string) =>
        document.querySelector(`main ${selector}`)?.getBoundingClientRect().bottom ?? 0;
      return bottomOf(`[data-testid="broker-${broker}"]`) > bottomOf('[data-testid="stage"]') + 1;
    };
    const problemsAt = (): readonly string[] => {
      const root = document.documentElement;
      const texts = textsOf(document.querySelector('main') ?? document.body);
      const isPair = (a: Seen, b: Seen): boolean =>
        !small || (a.drawn === b.drawn && a.panel === b.panel);
      return [
        ...(root.scrollWidth > width || root.scrollHeight > height ? ['the page scrolls'] : []),
        // An empty stage would pass the other checks.
        ...(showsSlide() ? [] : brokers)
          .filter((id) => !isDrawn(id))
          .map((id) => `broker ${id} is not there`),
        ...(small ? brokers : []).filter(isCutOff).map((id) => `broker ${id} is cut off`),
        ...texts.filter(isOutside).map(({ text }) => `clipped: ${text}`),
        ...texts
          .filter(
            ({ drawn, panel, px }) =>
              px < (drawn && panel === null ? leastDrawn : least * unit) - 0.1,
          )
          .map(({ text, px }) => `small: ${px} px: ${text}`),
        ...texts.flatMap((a, at) =>
          texts
            .slice(at + 1)
            .filter((b) => isPair(a, b) && isOn(a, b))
            .map((b) => `overlap: ${a.text} / ${b.text}`),
        ),
      ];
    };

    const rested = async (): Promise<void> => {
      do await new Promise((resolve) => requestAnimationFrame(resolve));
      while (document.querySelector('[data-idle="true"]') === null);
    };
    const press = async (key: string): Promise<void> => {
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
      await rested();
    };
    /** The current step's name, or the current question. */
    const stopNow = (): {
      readonly asks: boolean;
      readonly isTried: boolean;
      readonly name: string;
    } => {
      const question = document.querySelector('[data-testid="room-question"] h1');
      const step = document.querySelector('[data-testid="step-name"]');
      const tried = document.querySelector('[data-testid="try-it"]');
      const controls = [
        ...(tried?.querySelectorAll('.value, [aria-pressed="true"], [data-testid="try-result"]') ??
          []),
      ];
      const shown = [question ?? step ?? document.querySelector('h1'), ...controls];
      return {
        asks: question !== null,
        isTried: tried !== null,
        name: shown.map((each) => each?.textContent).join(),
      };
    };

    await rested();
    const problems: string[] = [];
    const stops: string[] = [];
    let questions = 0;
    let tried = 0;
    for (;;) {
      const { asks, isTried, name } = stopNow();
      const stop = `${asks ? 'question' : 'step'} “${name}”`;
      if (stop === stops.at(-1)) break;
      stops.push(stop);
      if (isTried) tried += 1;
      if (asks) questions += 1;
      problems.push(...problemsAt().map((problem) => `${stop}: ${problem}`));
      await press('PageDown');
    }
    // All positions of a Try it are one step.
    return { steps: stops.length - questions - Math.max(0, tried - 1), questions, problems };
  }, options);
}
