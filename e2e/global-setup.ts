import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { BUILT_PAGE } from './built-page';

/** A build for a site has that site's URL in its links and exports, so it is replaced before any test reads it. */
export default function buildWithoutSiteUrl(): void {
  if (!readFileSync(`${BUILT_PAGE}/index.html`, 'utf8').includes('rel="canonical"')) return;
  console.log(`${BUILT_PAGE} was built with SITE_URL, so it is built again for the tests.`);
  const folder = BUILT_PAGE === 'dist' ? [] : ['--outDir', BUILT_PAGE, '--emptyOutDir'];
  execFileSync(process.execPath, ['node_modules/vite/bin/vite.js', 'build', ...folder], {
    stdio: 'inherit',
  });
}
