// A user who never waits for the page. `SEED` repeats the choices, though not their timing.
import type { Page } from '@playwright/test';
import * as fc from 'fast-check';
import { faultRunFile } from '#hosts/bench/fault-run';
import { caseCount, SEED } from '#testing/random-cases';
import { expect, test } from './simulator-page';

/** After this many actions the user returns to the start, because links soon lead away from any run. */
const ROUND = 40;

/** The only errors that these actions can deserve. */
const OWN_MISTAKES = /no command to (undo|redo)|fault cannot be changed|has no submission link/i;
/** These are never deserved, whatever sentence they are part of. */
const INTERNAL = /is not a frame|no run is open|no fault at position/;

const SLIDERS = '[role=slider], input[type=range]';
const FAULTS = '[data-testid=fault-bar] [role=slider]';
const CONTROLS = 'button, summary, [role=button], [role=tab], [role^=menuitem]';
const LINKS = 'a[href^="#"]:not([target])';
const KEYS = ['Space', 'ArrowLeft', 'ArrowRight', 'Home', 'End', 'Escape', 'Delete', 'w', 'b', '5'];
const UNDO_KEYS = ['Control+z', 'Control+Shift+z'];

const share = fc.nat(999).map((value) => value / 1_000);
const action = fc.record({
  kind: fc.constantFrom('click', 'click', 'drag', 'drag', 'dragWithKey', 'key', 'key'),
  clicked: fc.constantFrom(CONTROLS, CONTROLS, CONTROLS, SLIDERS, LINKS),
  dragged: fc.constantFrom(SLIDERS, FAULTS),
  key: fc.oneof(fc.constantFrom(...KEYS), fc.constantFrom(...UNDO_KEYS)),
  times: fc.integer({ min: 1, max: 2 }),
  which: share,
  distance: fc.integer({ min: -400, max: 400 }),
});
type Action = typeof action extends fc.Arbitrary<infer Value> ? Value : never;

/** The centre of one of the matching elements that the pointer can reach. */
function pointOf(page: Page, selector: string, which: number) {
  return page.evaluate(
    (wanted) => {
      const points = [...document.querySelectorAll(wanted.selector)].flatMap((element) => {
        const { left, top, width, height } = element.getBoundingClientRect();
        const [x, y] = [left + width / 2, top + height / 2];
        return element.contains(document.elementFromPoint(x, y)) ? [{ x, y }] : [];
      });
      return points[Math.floor(wanted.which * points.length)];
    },
    { selector, which },
  );
}

async function act(page: Page, { kind, key, times, which, ...rest }: Action): Promise<void> {
  const { mouse, keyboard } = page;
  if (kind === 'key') {
    await Promise.all(Array.from({ length: times }, () => keyboard.press(key)));
    return;
  }
  const point = await pointOf(page, kind === 'click' ? rest.clicked : rest.dragged, which);
  if (point === undefined) await keyboard.press('Escape');
  else if (kind === 'click') await mouse.click(point.x, point.y, { clickCount: times });
  else {
    await mouse.move(point.x, point.y);
    await mouse.down();
    if (kind === 'dragWithKey') await keyboard.press(key);
    const x = Math.min(Math.max(0, point.x + rest.distance), (page.viewportSize()?.width ?? 1) - 1);
    await mouse.move(x, point.y, { steps: 3 });
    await mouse.up();
  }
}

/** Collects every error banner, however briefly it shows, and keeps stray clicks within the application. */
function watchBanners(page: Page) {
  return page.evaluateHandle(() => {
    const texts = new Set<string>();
    new MutationObserver(() => {
      const text = document.querySelector('[data-testid=failure].bad p')?.textContent;
      if (text) texts.add(text);
    }).observe(document.body, { subtree: true, childList: true, characterData: true });
    // The banners are recognised by their English, so the language stays too.
    const leaves = 'a:not([href^="#"]), button[lang], button:has([lang])';
    const stay = (event: Event): void => {
      if (!(event.target instanceof Element) || event.target.closest(leaves) === null) return;
      event.preventDefault();
      event.stopPropagation();
    };
    addEventListener('click', stay, true);
    return texts;
  });
}

function follow(hash: string) {
  return (page: Page) => page.evaluate((to) => (location.hash = to), hash);
}

function dropFaultRun(page: Page) {
  return page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], 'run.json'));
    document.body.dispatchEvent(
      new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }),
    );
  }, faultRunFile(10_000));
}

for (const [place, enter, landmark] of [
  ['a run with a fault', dropFaultRun, FAULTS],
  ['the sandbox', follow('#/sandbox'), SLIDERS],
  ['a lesson', follow('#/kafka/slow-follower'), SLIDERS],
  ['a Try it', follow('#/kafka/follower-leaves-the-isr/try'), 'input[type=range]'],
] as const) {
  test(`an impatient user sees no internal error in ${place}`, async ({ simulator, page }) => {
    await test.step(`SEED=${SEED}`, async () => {
      await simulator.open();
      await simulator.enableAnimation();
      const banners = await watchBanners(page);
      await enter(page);
      await page.locator(landmark).first().waitFor();
      const actions = await fc.sample(fc.noBias(action), { seed: SEED, numRuns: caseCount(ROUND) });
      for (const [index, next] of actions.entries()) {
        await act(page, next);
        if ((index + 1) % ROUND === 0) await enter(page);
      }
      // The worker responds in order, so every late response has arrived once this run is open.
      await follow('#/minikafka/shrink-recover-fence')(page);
      await simulator.idle();
      const shown = await banners.evaluate((texts) => [...texts]);
      const internal = shown.filter((text) => INTERNAL.test(text) || !OWN_MISTAKES.test(text));
      expect([...internal, ...simulator.problems]).toEqual([]);
    });
  });
}
