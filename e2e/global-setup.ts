import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/** A build for a site has that site's URL in its links and exports, so it is replaced before any test reads it. */
export default function buildWithoutSiteUrl(): void {
  if (!readFileSync('dist/index.html', 'utf8').includes('rel="canonical"')) return;
  console.log('dist was built with SITE_URL, so it is built again for the tests.');
  execFileSync(process.execPath, ['node_modules/vite/bin/vite.js', 'build'], { stdio: 'inherit' });
}
