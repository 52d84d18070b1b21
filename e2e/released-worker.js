// Behaves like the service worker of release 0.1.0: it caches `index.html` as the host sends it, redirected or not.
const CACHE = `isrscope ${self.registration.scope} released`;

self.addEventListener('install', (event) => {
  event.waitUntil(caches.open(CACHE).then((cache) => cache.add('index.html')));
});

self.addEventListener('activate', (event) => {
  event.waitUntil(self.clients.claim());
});

self.addEventListener('fetch', (event) => {
  if (event.request.mode !== 'navigate') return;
  event.respondWith(caches.match('index.html', { cacheName: CACHE, ignoreVary: true }));
});
