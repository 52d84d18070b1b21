import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, test as base } from '@playwright/test';
import { Builder, By, until, type WebDriver } from 'selenium-webdriver';

import { freePort } from '#scripts/tests/free-port.mjs';
import { findWebKit } from '#scripts/webkit.mjs';
import { WAIT_MS } from '#testing/time-limits';

/** The page in WebKitGTK. Playwright cannot drive that browser, so this speaks WebDriver. */
export class WebKitPage {
  constructor(
    private readonly driver: WebDriver,
    private readonly baseURL: string,
  ) {}

  /** Loads a URL, given from its `?` or `#` on. */
  async open(url: string): Promise<void> {
    await this.driver.get(`${this.baseURL}${url}`);
  }

  async reload(): Promise<void> {
    await this.driver.navigate().refresh();
  }

  /** Goes to another document, which puts this one in the back/forward cache. */
  async leave(): Promise<void> {
    await this.driver.get('about:blank');
  }

  async back(): Promise<void> {
    await this.driver.navigate().back();
  }

  async hash(): Promise<string> {
    return new URL(await this.driver.getCurrentUrl()).hash;
  }

  async waitFor(selector: string): Promise<void> {
    await this.driver.wait(until.elementLocated(By.css(selector)), WAIT_MS, `No ${selector}`);
  }

  /** The text of every element that matches. */
  texts(selector: string): Promise<string[]> {
    return this.driver.executeScript(
      'return [...document.querySelectorAll(arguments[0])].map((node) => node.textContent)',
      selector,
    );
  }

  attribute(selector: string, name: string): Promise<string | null> {
    return this.driver.executeScript(
      'return document.querySelector(arguments[0])?.getAttribute(arguments[1]) ?? null',
      selector,
      name,
    );
  }

  /** Clicks the first element that matches and contains the text. */
  async click(selector: string, text = ''): Promise<void> {
    const indexOf = async () => (await this.texts(selector)).findIndex((all) => all.includes(text));
    await expect.poll(indexOf, `No ${selector} with “${text}”`).not.toBe(-1);
    await (await this.driver.findElements(By.css(selector)))[await indexOf()]?.click();
  }

  /** Focuses an element and presses a key on it. */
  async press(selector: string, key: string): Promise<void> {
    await this.waitFor(selector);
    await this.driver.executeScript('document.querySelector(arguments[0]).focus()', selector);
    await this.driver.actions().sendKeys(key).perform();
  }

  /** Fails if the page shows an error, a storage warning or that another tab has the run. */
  async expectNoWarning(): Promise<void> {
    const warnings = ['failure', 'storage', 'reader'].map((id) => `[data-testid="${id}"]`);
    const texts = await this.texts([...warnings, '[role="alert"]'].join());
    expect(texts.filter((text) => text.trim() !== '')).toEqual([]);
  }
}

/** Playwright's test with a WebKit that has an empty profile. */
export const test = base.extend<{ webKit: WebKitPage }, { webDriverURL: string }>({
  webDriverURL: [
    // eslint-disable-next-line no-empty-pattern -- Playwright reads the pattern; this fixture needs none.
    async ({}, use) => {
      const port = await freePort();
      const display = ['--auto-servernum', '--server-args=-screen 0 1366x900x24'];
      // In a process group of its own, so that the display and the driver end together.
      const server = spawn('xvfb-run', [...display, installed().driver, `--port=${port}`], {
        detached: true,
        stdio: 'ignore',
      });
      await once(server, 'spawn');
      try {
        const url = `http://127.0.0.1:${port}`;
        await expect(() => fetch(`${url}/status`)).toPass({ timeout: WAIT_MS });
        await use(url);
      } finally {
        if (server.pid !== undefined) process.kill(-server.pid);
      }
    },
    { scope: 'worker' },
  ],
  webKit: async ({ webDriverURL, baseURL }, use) => {
    const driver = await new Builder()
      .disableEnvironmentOverrides()
      .usingServer(webDriverURL)
      .withCapabilities({
        browserName: 'MiniBrowser',
        'webkitgtk:browserOptions': {
          binary: installed().browser,
          args: ['--automation', '--geometry=1366x860'],
        },
      })
      .build();
    await use(new WebKitPage(driver, baseURL ?? ''));
    await driver.quit();
  },
});

function installed(): NonNullable<ReturnType<typeof findWebKit>> {
  const webKit = findWebKit();
  if (webKit === undefined) throw new Error('Install Debian’s webkit2gtk-driver, xvfb and xauth.');
  return webKit;
}
