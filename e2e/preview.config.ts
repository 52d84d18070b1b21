import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { defineConfig, type Plugin } from 'vite';
import { BLANK_PAGE } from './blank-page.ts';
import { BUILT_PAGE } from './built-page.ts';
import { INSECURE_HOST } from './insecure-host.ts';

/** Saves the CPU of compressing every response, and of asking again for files whose names contain their hash. */
export const cheapResponses: Plugin = {
  name: 'cheap-responses',
  configurePreviewServer({ middlewares }) {
    middlewares.use(({ url = '', headers }, response, next) => {
      delete headers['accept-encoding'];
      if (url.startsWith('/assets/')) response.setHeader('cache-control', 'max-age=3600');
      if (url !== `/${BLANK_PAGE}`) next();
      else response.setHeader('content-type', 'text/html').end('<link rel="icon" href="data:,">');
    });
  },
};

/** A build for a site has that site's URL in its links and exports, so it is replaced before any test reads it. */
const withoutSiteUrl: Plugin = {
  name: 'without-site-url',
  configResolved() {
    const index = `${BUILT_PAGE}/index.html`;
    if (!existsSync(index) || !readFileSync(index, 'utf8').includes('rel="canonical"')) return;
    console.error(`${BUILT_PAGE} was built with SITE_URL, so it is built again for the tests.`);
    const folder = BUILT_PAGE === 'dist' ? [] : ['--outDir', BUILT_PAGE, '--emptyOutDir'];
    execFileSync(process.execPath, ['node_modules/vite/bin/vite.js', 'build', ...folder]);
  },
};

/** Serves the built page to the browser tests. */
export default defineConfig({
  plugins: [withoutSiteUrl, cheapResponses],
  build: { outDir: BUILT_PAGE },
  preview: { allowedHosts: [INSECURE_HOST] },
});
