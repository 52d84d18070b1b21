// Finds Debian's WebKitGTK for the browser tests. Set-up loads this before any package is installed.
import { existsSync, readdirSync } from 'node:fs';

const DRIVER = '/usr/bin/WebKitWebDriver';
const VIRTUAL_DISPLAY = '/usr/bin/xvfb-run';

/** The WebDriver server and the browser of the packages webkit2gtk-driver and xvfb; undefined if a part is missing. */
export function findWebKit() {
  if (!existsSync(DRIVER) || !existsSync(VIRTUAL_DISPLAY)) return undefined;
  const browser = readdirSync('/usr/lib')
    .flatMap((folder) =>
      ['webkit2gtk-4.1', 'webkitgtk-6.0'].map((name) => `/usr/lib/${folder}/${name}/MiniBrowser`),
    )
    .find((path) => existsSync(path));
  return browser === undefined ? undefined : { driver: DRIVER, browser };
}
