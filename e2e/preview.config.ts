import { defineConfig, type Plugin } from 'vite';
import { BLANK_PAGE } from './blank-page.ts';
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

/** Serves the built page to the browser tests. */
export default defineConfig({
  plugins: [cheapResponses],
  preview: { allowedHosts: [INSECURE_HOST] },
});
