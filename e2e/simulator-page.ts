import { expect, type Locator, type Page } from '@playwright/test';
import { test as base } from './base-test';
import { TAB_OF } from '#app/testing/folded-panels';
import { goTo } from './go-to';
import { INSECURE_HOST } from './insecure-host';
import { reduceMotionInFirefox, setAnimation } from './motion';
import { SharedPage } from './shared-page';
import { SLOW_MS } from './slow';

/** The page as a person uses it. Waits for `data-idle`, never for time. */
export class SimulatorPage {
  /** What no test may see: console errors, page errors, requests to another origin. */
  readonly problems: string[] = [];

  /** `base` is needed where the browser was not started by the test runner. */
  constructor(
    readonly page: Page,
    private readonly base = './',
  ) {
    watch(page, this.problems);
    opened.push(this);
  }

  /** Opens a URL hash such as `#/kafka/slow-follower/5`. By default it opens the MiniKafka experiment. */
  async open(hash = '#/minikafka/shrink-recover-fence'): Promise<void> {
    await goTo(this.page, `${this.base}${hash}`);
    await this.idle();
  }

  /** Opens the home page and continues the run that was open last. */
  async resume(): Promise<void> {
    await this.open('');
    await this.page.getByTestId('resume').click();
    await expect(this.stage).toBeVisible();
    await this.idle();
  }

  /** Tests run with reduced motion unless they call this. */
  async enableAnimation(): Promise<void> {
    await setAnimation(this.page, true);
  }

  /** Keeps the clock from starting after an action, for tests that give commands at exact times. Call it before `open`. */
  async stayPausedAfterActions(): Promise<void> {
    await this.page.addInitScript(() => {
      localStorage.setItem('isrscope.playsAfterAction', 'off');
    });
  }

  /** Waits until nothing is loading or animating. */
  async idle(): Promise<void> {
    await this.page.locator('[data-idle="true"]').waitFor();
  }

  async press(key: string, times = 1): Promise<void> {
    for (let i = 0; i < times; i += 1) await this.page.keyboard.press(key);
    await this.idle();
  }

  /** The sentence of the frame or of the selection: the Why panel's heading if it is open, or else what is announced. */
  get sentence(): Locator {
    return this.why.locator('h2').or(this.page.getByTestId('spoken-sentence')).first();
  }

  /** Back or Next, by the start of what it says. */
  stepButton(name: string): Locator {
    return this.page.getByTestId('step-buttons').getByRole('button', { name });
  }

  /** The story's current entry, such as a step's caption or a question. */
  get caption(): Locator {
    return this.page.getByTestId('caption');
  }

  /** The step's narration, or else the frame's sentence. */
  get captionText(): Locator {
    return this.page.getByTestId('caption-text');
  }

  get inspector(): Locator {
    return this.page.getByTestId('inspector');
  }

  get stage(): Locator {
    return this.page.getByTestId('stage');
  }

  /** What the stage draws under a key, such as `head 2`. Drawn marks take no clicks; their targets have test ids. */
  drawn(key: string): Locator {
    return this.stage.locator(`[data-key="${key}"]`);
  }

  /** The Why panel. `tab('Why')` opens it. */
  get why(): Locator {
    return this.page.getByTestId('why');
  }

  get title(): Locator {
    return this.page.getByTestId('title');
  }

  get timeline(): Locator {
    return this.page.locator('.tracks > [role="slider"]');
  }

  /** The stage's elements and texts, for comparing pictures. Attributes are sorted, since their order depends on earlier frames. */
  stageContents(): Promise<readonly string[]> {
    return this.stage.locator('*').evaluateAll((elements) =>
      elements.map(({ tagName, attributes, children, textContent }) => {
        const sorted = [...attributes].map(({ name, value }) => `${name}=${value}`).sort();
        return [tagName, ...sorted, children.length === 0 ? textContent : ''].join(' ');
      }),
    );
  }

  /** Number of the frame at the playhead. */
  async frame(): Promise<number> {
    return Number(await this.timeline.getAttribute('aria-valuenow'));
  }

  /** Shows a panel of the inspector, which it opens first if necessary. */
  async tab(name: string): Promise<void> {
    const unfold = this.page.locator('#sheet-button[aria-expanded="false"]');
    if (await unfold.isVisible()) await unfold.click();
    await this.page.getByRole('tab', { name: TAB_OF[name] ?? name }).click();
    if (name in TAB_OF) {
      const summary = this.inspector.locator('summary', { hasText: name });
      if ((await summary.locator('..').getAttribute('open')) === null) await summary.click();
    }
    await this.idle();
  }

  /** Presses a button or follows a link in the top bar's ⋯ menu. */
  async more(name: string | RegExp): Promise<void> {
    const menu = this.page.getByTestId('more-menu');
    if (!(await menu.isVisible())) await this.page.getByTestId('more').click();
    await menu.getByRole('button', { name }).or(menu.getByRole('link', { name })).click();
    await this.idle();
  }

  /** Goes to My work, and leaves the open run behind it. */
  async openWork(): Promise<Locator> {
    await this.page.getByTestId('more').click();
    await this.page.getByTestId('more-menu').getByRole('link', { name: 'My work' }).click();
    const work = this.page.getByTestId('work');
    await expect(work).toBeVisible();
    await this.idle();
    return work;
  }

  /** Gives a command through its form; `fields` by label. */
  async command(name: string, fields: Readonly<Record<string, string>> = {}): Promise<void> {
    await this.page.keyboard.press('/');
    const dialog = this.page.getByRole('dialog');
    await dialog.getByRole('button', { name, exact: true }).click();
    for (const [label, value] of Object.entries(fields)) {
      const input = dialog.getByLabel(label, { exact: false }).first();
      if ((await input.evaluate((node) => node.tagName)) === 'SELECT')
        await input.selectOption(value);
      else await input.fill(value);
    }
    await dialog.getByRole('button', { name: 'Run', exact: true }).click();
    await expect(dialog).toBeHidden();
    await this.idle();
  }

  /** Waits until the URL hash has caught up with the playhead. */
  async expectHash(hash: string): Promise<void> {
    await expect.poll(() => new URL(this.page.url()).hash).toBe(hash);
  }
}

/** Opens the first scenario and starts a branch that appends `value`. */
export async function branchWith(simulator: SimulatorPage, value: string): Promise<void> {
  await simulator.open('#/minikafka/shrink-recover-fence/refuse');
  await simulator.command('produce', { Records: value, acks: '1' });
  await simulator.press('ArrowRight');
}

/** Every page of the test that runs; the fixture looks at all of them. */
const opened: SimulatorPage[] = [];

function watch(page: Page, problems: string[]): void {
  let origin: string | null = null;
  page.on('console', (message) => {
    if (message.type() === 'error') problems.push(`console: ${message.text()}`);
  });
  page.on('pageerror', ({ message }) => {
    // Firefox reports a font whose download a navigation has cancelled (NS_BINDING_ABORTED).
    if (!/^download failed .*status=2152398850/.test(message)) problems.push(`page: ${message}`);
  });
  page.on('request', (request) => {
    const url = new URL(request.url());
    if (['data:', 'blob:', 'about:'].includes(url.protocol)) return;
    // A single file loads itself, and nothing else.
    if (url.protocol === 'file:' && request.isNavigationRequest()) return;
    origin ??= url.origin;
    if (url.origin !== origin || !['127.0.0.1', INSECURE_HOST].includes(url.hostname))
      problems.push(`request: ${url.href}`);
  });
}

/** Fails when any page of the test logged an error or left its origin. */
function expectNoProblems(): void {
  const problems = opened.splice(0).flatMap((simulator) => simulator.problems);
  expect(problems).toEqual([]);
}

/** Playwright's test with the page object; fails when the page logged an error or left its origin. */
export const test = base.extend<
  { simulator: SimulatorPage; noProblems: undefined; isPageShared: boolean },
  { sharedPage: SharedPage }
>({
  sharedPage: [
    async ({ browser }, use) => {
      const shared = new SharedPage(browser);
      await use(shared);
      await shared.close();
    },
    { scope: 'worker' },
  ],
  // These options cannot be changed in an open context. A traced test gets a new one, so that its trace is complete.
  isPageShared: async ({ browserName, serviceWorkers, hasTouch, trace }, use) => {
    const isPlain = serviceWorkers === 'block' && !hasTouch;
    await use(browserName === 'chromium' && isPlain && trace === 'off' && SLOW_MS === 0);
  },
  context: async (
    { context, browserName, isPageShared, sharedPage, viewport, colorScheme, reducedMotion },
    use,
    info,
  ) => {
    if (isPageShared) {
      await use(await sharedPage.lend({ viewport, colorScheme, reducedMotion }));
      await (info.status === 'passed' ? sharedPage.reset() : sharedPage.close());
      return;
    }
    if (browserName === 'firefox') await reduceMotionInFirefox(context);
    if (SLOW_MS > 0)
      await context.route('**/assets/*.js', async (route) => {
        await new Promise((resolve) => setTimeout(resolve, SLOW_MS));
        await route.continue().catch(() => undefined);
      });
    await use(context);
  },
  page: async ({ context }, use) => {
    await use(context.pages()[0] ?? (await context.newPage()));
  },
  simulator: async ({ page }, use) => {
    // Not every browser logs a violation as an error.
    await page.addInitScript(() => {
      document.addEventListener('securitypolicyviolation', (event) => {
        console.error(`refused: ${event.effectiveDirective} ${event.blockedURI}`);
      });
    });
    await use(new SimulatorPage(page));
  },
  noProblems: [
    // eslint-disable-next-line no-empty-pattern -- Playwright reads the pattern; this fixture needs none.
    async ({}, use) => {
      opened.length = 0;
      await use(undefined);
      expectNoProblems();
    },
    { auto: true },
  ],
});

export { expect };
