/**
 * Ends a worker that is in use when its page enters the back/forward cache, and reloads the page when it comes back.
 * WebKit would freeze the worker with its Web Lock and its IndexedDB transaction, and other tabs would wait for them.
 */
export function endWhenCached(worker: Pick<Worker, 'terminate'>, isInUse: () => boolean): void {
  window.addEventListener('pagehide', ({ persisted }) => {
    if (!persisted || !isInUse()) return;
    worker.terminate();
    window.addEventListener('pageshow', () => {
      location.reload();
    });
  });
}
