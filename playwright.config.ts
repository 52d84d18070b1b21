import { defineConfig, devices, type Project } from '@playwright/test';
import { INSECURE_HOST } from './e2e/insecure-host';
import { findChromium, findFirefox } from './scripts/browsers.mjs';
import { FRUGAL_CHROMIUM } from './scripts/tests/frugal.mjs';
import { TEST_MS, WAIT_MS } from '#testing/time-limits';

// The server and the programs under test inherit the environment. A test that needs the site's URL passes its own.
delete process.env['SITE_URL'];
// Reporting each of the 500 files that the service worker fetches would cost more than fetching them.
process.env['PLAYWRIGHT_DISABLE_SERVICE_WORKER_NETWORK'] = '1';
// Worker processes load this file again without the command line, so the choice travels in the environment.
if (process.argv.some((arg) => /^--(headed|debug|ui)/.test(arg))) process.env['HEADED'] = '1';
// The headless shell opens a page for half the CPU of the full browser, but it cannot show a window.
const chromiumPath = findChromium({ headlessShell: !process.env['HEADED'] });
// The recorder takes the same browser here. The package's test records with the full one.
if (chromiumPath !== undefined) process.env['CHROMIUM_PATH'] = chromiumPath;
const firefoxPath = findFirefox();
const port = Number(process.env['PORT'] ?? 4183);
const viewport = { width: 1280, height: 720 };

const chromium: Project = {
  use: {
    ...devices['Desktop Chrome'],
    viewport,
    // An animated step costs five times the CPU. Tests that depend on animation turn it back on.
    reducedMotion: 'reduce',
    launchOptions: {
      ...(chromiumPath ? { executablePath: chromiumPath } : {}),
      args: [
        ...FRUGAL_CHROMIUM,
        // With slight hinting, the headless shell measures text as the full browser does.
        '--font-render-hinting=slight',
        `--host-resolver-rules=MAP ${INSECURE_HOST} 127.0.0.1`,
      ],
    },
  },
};

export default defineConfig({
  testDir: 'e2e',
  globalSetup: './e2e/global-setup.ts',
  fullyParallel: true,
  // Tests spend a part of their time waiting, so four keep two cores busy.
  workers: 4,
  forbidOnly: Boolean(process.env['CI']),
  timeout: TEST_MS,
  expect: { timeout: WAIT_MS },
  reporter: 'list',
  use: {
    baseURL: `http://127.0.0.1:${port}/`,
    viewport,
    actionTimeout: WAIT_MS,
    // Tracing every test costs too much CPU. To trace one, repeat it with `--trace on`.
    trace: 'off',
    // Every test begins as a first visit; offline.spec.ts is about later ones.
    serviceWorkers: 'block',
  },
  projects: [
    { ...chromium, name: 'core', testDir: 'e2e/core' },
    // Its tests start the browser themselves. One at a time, because two displays can race for the same number.
    // They come early, because they would leave the other workers idle at the end.
    { name: 'webkit', testDir: 'e2e/webkit', workers: 1 },
    {
      name: 'firefox',
      // Each worker would start a Firefox of its own, which costs as much as a test.
      workers: 1,
      testMatch: 'e2e/core/{playback,storage}.spec.ts',
      use: {
        browserName: 'firefox',
        // Debian's Firefox cannot be driven by Playwright's own protocol, only over WebDriver BiDi.
        ...(firefoxPath ? { channel: 'moz-firefox' } : {}),
        launchOptions: {
          ...(firefoxPath ? { executablePath: firefoxPath } : {}),
          firefoxUserPrefs: {
            // As in headless Chromium, a scroll bar takes nothing from the width.
            'ui.useOverlayScrollbars': 1,
            // Headless Firefox has no mouse, so no style for hovering would apply. 6 is a fine pointer that can hover.
            'ui.primaryPointerCapabilities': 6,
            'ui.allPointerCapabilities': 6,
            // Playwright never notices a page that returns from the back/forward cache. WebKit's tests cover that.
            'browser.sessionhistory.max_total_viewers': 0,
            // Playwright turns this off, which would let one file read another as no user's browser does.
            'security.fileuri.strict_origin_policy': true,
            'network.dns.localDomains': INSECURE_HOST,
          },
        },
      },
    },
    { ...chromium, name: 'chromium', testIgnore: 'e2e/{core,webkit}/*' },
  ],
  webServer: {
    // Without the last flag, Vite refuses to serve the tests while `npm start` is running.
    command: `node node_modules/vite/bin/vite.js preview --config e2e/preview.config.ts --host 127.0.0.1 --port ${port} --strictPort --bypass-lock`,
    url: `http://127.0.0.1:${port}/`,
    timeout: WAIT_MS,
    // A server that already runs may show another working tree.
    reuseExistingServer: false,
  },
});
