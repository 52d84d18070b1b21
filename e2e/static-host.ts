import { randomUUID } from 'node:crypto';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Page } from '@playwright/test';
import { preview } from 'vite';
import { TEST_MS } from '#testing/time-limits';
import { cheapResponses } from './preview.config';

/** A static host below a path of its own, whose files can be replaced as a new release replaces them. */
export interface StaticHost {
  /** URL of the page's folder, with a trailing slash. */
  readonly url: string;
  /** Puts a newer version in place: its body carries `title` as `data-release`. */
  release(title: string): void;
  /** Puts the newer version's service worker in place, and not yet its page: the middle of a deployment. */
  releaseHalf(title: string): void;
  /** Adds or replaces `file`, relative to the folder, and returns its URL. */
  put(file: string, html: string): string;
  /** From now on every connection fails. Unlike Playwright's offline mode, this works in every browser. */
  disconnect(): void;
  close(): Promise<void>;
}

/** How a host differs from a plain file server. */
interface Quirks {
  /** Redirects `index.html` to its folder, as Cloudflare Pages does. */
  readonly redirectsIndex?: boolean;
  /** Answers 404 for matching paths, as GitHub Pages does for names that start with `_`. */
  readonly drops?: RegExp;
  /** Minifies the page and injects a snippet that differs with every response, as a CDN does. */
  readonly altersHtml?: boolean;
}

/** Serves a copy of `dist` below `path`, for example `/some/deep/path/`. */
export async function staticHost(path: string, quirks: Quirks = {}): Promise<StaticHost> {
  const folder = mkdtempSync(join(tmpdir(), 'isrscope-host-'));
  cpSync('dist', folder, { recursive: true });
  const [page, worker] = [join(folder, 'index.html'), join(folder, 'sw.js')];
  let isConnected = true;
  const server = await preview({
    configFile: false,
    base: path,
    logLevel: 'error',
    build: { outDir: folder },
    preview: { host: '127.0.0.1', port: 0 },
    plugins: [
      cheapResponses,
      {
        name: 'quirks',
        configurePreviewServer({ middlewares }) {
          middlewares.use(({ url = '' }, response, next) => {
            if (!isConnected) response.destroy();
            else if (quirks.drops?.test(url)) response.writeHead(404).end();
            else if (quirks.redirectsIndex && url === `${path}index.html`) {
              response.writeHead(303, { location: path }).end();
            } else if (quirks.altersHtml && [path, `${path}index.html`].includes(url)) {
              response
                .writeHead(200, { 'content-type': 'text/html' })
                .end(altered(readFileSync(page, 'utf8')));
            } else next();
          });
        },
      },
    ],
  });
  const [, version = ''] =
    /isrscope-version" content="(\w+)"/.exec(readFileSync(page, 'utf8')) ?? [];
  const released = (file: string, title: string): string =>
    readFileSync(join('dist', file), 'utf8').replaceAll(version, title);
  const [url = ''] = server.resolvedUrls?.local ?? [];
  return {
    url,
    release: (title) => {
      writeFileSync(
        page,
        released('index.html', title).replace('<body>', `<body data-release="${title}">`),
      );
      writeFileSync(worker, released('sw.js', title));
    },
    releaseHalf: (title) => {
      writeFileSync(worker, released('sw.js', title));
    },
    disconnect: () => {
      isConnected = false;
    },
    put: (file, html) => {
      const place = join(folder, file);
      mkdirSync(dirname(place), { recursive: true });
      writeFileSync(place, html);
      return new URL(file, url).href;
    },
    close: async () => {
      await server.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/** Waits until the service worker has fetched the whole site, and controls the page. */
export async function keptForOfflineUse(page: Page): Promise<void> {
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null, null, {
    timeout: TEST_MS,
  });
}

function altered(html: string): string {
  return html
    .replace(/>\s+</g, '><')
    .replace(/="([\w-]+)"(?=[\s>])/g, '=$1')
    .replace('</body>', `<div hidden data-request="${randomUUID()}"></div></body>`);
}
