// The built page on a port of its own, and the browser that films it.
import { resolve } from 'node:path';
import { chromium } from 'playwright';
import { build, preview } from 'vite';
import { requireChromium } from '../browsers.mjs';

const BROWSER = {
  // Without the first, some frames differ by a few pixels from run to run; the others make letters the same anywhere.
  args: [
    '--disable-partial-raster',
    '--disable-lcd-text',
    '--font-render-hinting=none',
    '--disable-gpu',
    '--disable-quic',
  ],
  // Ctrl+C is answered by the recorder, which first puts its files in order.
  handleSIGINT: false,
  handleSIGTERM: false,
};

/**
 * Serves the page and starts the browser. The page is built to a folder of its own first; `folder` names one that is
 * built already. Answers `url`, `browser`, `root` and `close`.
 */
export async function openSite(root, folder = undefined) {
  // Before the build, so that a missing browser is reported at once.
  const executablePath = requireChromium();
  const outDir = resolve(root, folder ?? 'node_modules/.cache/isrscope/record');
  if (folder === undefined) {
    await build({ root, logLevel: 'error', build: { outDir, emptyOutDir: true } });
  }
  const server = await preview({
    root,
    logLevel: 'error',
    build: { outDir },
    preview: { host: '127.0.0.1', port: 0 },
  });
  const browser = await openBrowser(executablePath).catch(async (error) => {
    await server.close();
    throw error;
  });
  return {
    root,
    url: server.resolvedUrls.local[0],
    browser,
    close: async () => {
      await browser.close();
      await server.close();
    },
  };
}

async function openBrowser(executablePath) {
  try {
    return await chromium.launch({ executablePath, ...BROWSER });
  } catch (error) {
    const [reason] = error.message.split('\n');
    throw new Error(
      `${executablePath} did not start (${reason}). Set CHROMIUM_PATH to a working Chromium, Chrome or Edge.`,
      { cause: error },
    );
  }
}
