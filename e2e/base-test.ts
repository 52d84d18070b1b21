import { test as base, type Browser } from '@playwright/test';

interface Session {
  send: (this: Session, method: string, params: unknown) => Promise<unknown>;
}
interface Internals {
  _connection: { toImpl: (browser: Browser) => { _browserSession: Session } };
}

/**
 * Playwright sets the colour scheme of every new context with a WebDriver BiDi command that Firefox ESR 153 rejects as
 * unknown, and no option turns that off. This drops the command, so Firefox's pages always have the light theme.
 */
function skipMediaEmulation(browser: Browser): void {
  const session = (browser as unknown as Internals)._connection.toImpl(browser)._browserSession;
  const sessions = Object.getPrototypeOf(session) as Session;
  const { send } = sessions;
  sessions.send = async function (method, params) {
    return method === 'emulation.setMediaFeaturesOverride' ? {} : send.call(this, method, params);
  };
}

/** Playwright's test, made to work in Debian's Firefox. */
export const test = base.extend({
  browser: async ({ browser, browserName }, use) => {
    if (browserName === 'firefox') skipMediaEmulation(browser);
    await use(browser);
  },
});
