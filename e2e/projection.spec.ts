import { presentationProblems } from './presentation-layout';
import { PARTS, scenariosOfPart } from './scenario-files';
import { expect, test } from './simulator-page';

/** Minimum font size, in px at a width of 1280. */
const MIN_FONT_PX = 20;

// A trace of hundreds of steps takes longer than the steps.

for (const [width, height] of [
  [1280, 720],
  [1024, 768],
  [1920, 1080],
  [3840, 2160],
] as const) {
  for (const part of PARTS) {
    test(`every step and question fits a projector of ${width}x${height}, part ${part}`, async ({
      simulator,
    }) => {
      await simulator.page.setViewportSize({ width, height });
      const scenarios = scenariosOfPart(part);
      expect(await presentationProblems(simulator, scenarios, { minFontPx: MIN_FONT_PX })).toEqual(
        [],
      );
    });
  }
}
