/// <reference lib="webworker" />

/**
 * Caches the build, so that the page opens without a network after the first visit. A new version is downloaded beside
 * the old one and waits until the page sends `use-now`, so nothing changes in the middle of a presentation.
 */
declare const self: ServiceWorkerGlobalScope;
export {};

/** A file of the build: its path relative to this one, its SHA-256 hash, and whether the page starts without it. */
type BuildFile = readonly [path: string, integrity: string, optional: boolean];

/** Filled in by the build (vite/offline.ts). */
declare const __FILES__: readonly BuildFile[];
/** Filled in by the build; differs whenever one of the files does. */
declare const __VERSION__: string;

/** All applications on a host share its caches, so ours are named after our scope. */
const PREFIX = `isrscope ${self.registration.scope} `;
const CACHE = PREFIX + __VERSION__;
const PAGE = new URL('index.html', self.registration.scope).href;
const FILES = __FILES__;
const MATCH = { ignoreSearch: true, ignoreVary: true };
/** The name of the meta element in which the page states its version (vite/offline.ts). */
const VERSION_META = 'isrscope-version';
/** On the user's own machine, projects take turns on the same port. */
const IS_LOCAL = /^(localhost|127\.0\.0\.1|\[::1\])$|\.localhost$/.test(new URL(PAGE).hostname);
/** How long a visit waits to learn which application a local server has, in ms. */
const LOCAL_WAIT_MS = 2_000;

self.addEventListener('install', (event) => {
  event.waitUntil(repairRedirectedPages().then(cacheMissingFiles));
});

self.addEventListener('activate', (event) => {
  // The one tab that may be open has asked for this version, and loads it next.
  event.waitUntil(self.clients.claim().then(() => deleteOldCaches(1)));
});

self.addEventListener('message', ({ data }) => {
  if (data === 'use-now') void self.skipWaiting();
});

self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || !request.url.startsWith(self.registration.scope)) return;
  if (request.mode !== 'navigate') {
    event.respondWith(respond(request));
    return;
  }
  const replaced = unregisterIfReplaced(isPage(request.url) ? request.url : PAGE);
  event.waitUntil(replaced);
  if (!isPage(request.url)) return;
  event.respondWith(respondWithPage(request, replaced));
  // The tab that is about to open is not counted yet: whatever is open may run an older version.
  event.waitUntil(deleteOldCaches(0));
  // An optional file that the host lacked during a deployment may be there now. Offline, this fails harmlessly.
  event.waitUntil(
    replaced.then((is) => (is ? undefined : cacheMissingFiles())).catch(() => undefined),
  );
});

/** Unregisters this worker and deletes its caches if another application now has our URL. Stored runs are kept. */
async function unregisterIfReplaced(url: string): Promise<boolean> {
  if (!(await isReplaced(url))) return false;
  await self.registration.unregister();
  await Promise.all((await cacheNames()).map((name) => caches.delete(name)));
  return true;
}

/** An outage is not another application, and neither is a public host's 404 in the middle of a deployment. */
async function isReplaced(url: string): Promise<boolean> {
  try {
    const response = await fetch(url, { cache: 'no-store' });
    const isApplication = response.ok || (IS_LOCAL && response.status < 500);
    return isApplication && !(await response.text()).includes(VERSION_META);
  } catch {
    return false;
  }
}

/**
 * Downloads the files that this version's cache lacks, and stores them only if every required one arrived. Rejects
 * otherwise, and when the network fails, so that an unusable version is not installed.
 */
async function cacheMissingFiles(): Promise<void> {
  const cache = await caches.open(CACHE);
  const cached = new Set((await cache.keys()).map(({ url }) => url));
  const missing = FILES.filter(([path]) => !cached.has(urlOf(path)));
  const downloads = await Promise.all(
    missing.map(async ([path, integrity, optional]) => {
      const response = await download(path, integrity);
      if (response !== null) return [{ path, response }];
      if (optional) return [];
      throw new Error(`The host does not serve this version of ${path}.`);
    }),
  );
  await Promise.all(downloads.flat().map(({ path, response }) => cache.put(urlOf(path), response)));
}

/**
 * Fetches a file past the HTTP cache. Null when the host sends anything else: an error page, or another version in the
 * middle of a deployment.
 */
async function download(path: string, integrity: string): Promise<Response | null> {
  const url = urlOf(path);
  const response = await fetch(url, { cache: 'reload' });
  const body = await response.arrayBuffer();
  // Hosts minify HTML and inject into it, so the page is recognized by the version that it states.
  const matches =
    url === PAGE
      ? new TextDecoder().decode(body).includes(__VERSION__)
      : (await integrityOf(body)) === integrity;
  return matches ? withoutRedirect(response, body) : null;
}

/** Computed here because `fetch` reports a wrong hash as a network failure. */
async function integrityOf(body: ArrayBuffer): Promise<string> {
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', body));
  return `sha256-${btoa(String.fromCharCode(...digest))}`;
}

/** Browsers reject a redirected response to a navigation, and some hosts redirect `/index.html` to `/`. */
function withoutRedirect({ headers }: Response, body: ArrayBuffer): Response {
  return new Response(body, { headers });
}

/**
 * Release 0.1.0 cached the page as a redirected response, which locks its visitors out. That worker stays in control
 * while any tab is open, so its cache is repaired without waiting for this one to activate.
 */
async function repairRedirectedPages(): Promise<void> {
  for (const name of await oldCacheNames()) {
    const cache = await caches.open(name);
    const page = await cache.match(PAGE, { ignoreVary: true });
    if (page?.redirected) await cache.put(PAGE, withoutRedirect(page, await page.arrayBuffer()));
  }
}

function urlOf(path: string): string {
  return new URL(path, self.registration.scope).href;
}

/** Whether this is the URL of the page itself; other pages may live below the same folder. */
function isPage(url: string): boolean {
  const { origin, pathname } = new URL(url);
  return [self.registration.scope, PAGE].includes(origin + pathname);
}

/** The cached page, unless a local server turns out to have another application. Other hosts are not waited for. */
async function respondWithPage(request: Request, replaced: Promise<boolean>): Promise<Response> {
  if (IS_LOCAL) {
    await Promise.race([replaced, new Promise((resolve) => setTimeout(resolve, LOCAL_WAIT_MS))]);
  }
  return (await caches.match(PAGE, { ...MATCH, cacheName: CACHE })) ?? (await fetch(request));
}

/** From this version's cache, else from that of a version that an open tab still runs, else from the network. */
async function respond(request: Request): Promise<Response> {
  for (const cacheName of [CACHE, ...(await oldCacheNames())]) {
    const cached = await caches.match(request, { ...MATCH, cacheName });
    if (cached !== undefined) return cached;
  }
  return await fetch(request);
}

/** Deletes older versions, unless more than `maxTabs` tabs are open: one of them may still need a chunk. */
async function deleteOldCaches(maxTabs: number): Promise<void> {
  const tabs = await self.clients.matchAll({ type: 'window', includeUncontrolled: true });
  if (tabs.length > maxTabs) return;
  await Promise.all((await oldCacheNames()).map((name) => caches.delete(name)));
}

async function oldCacheNames(): Promise<readonly string[]> {
  return (await cacheNames()).filter((name) => name !== CACHE);
}

async function cacheNames(): Promise<readonly string[]> {
  return (await caches.keys()).filter((name) => name.startsWith(PREFIX));
}
