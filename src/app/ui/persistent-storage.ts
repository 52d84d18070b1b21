let hasAsked = false;

/**
 * Asks the browser not to evict what the user has stored, once per page load. Call it only when there is something to
 * lose, because Firefox shows a prompt. Browsers may decline, and plain HTTP has no such request.
 */
export function requestPersistentStorage(): void {
  if (hasAsked) return;
  hasAsked = true;
  const { storage } = navigator as { storage?: Partial<StorageManager> };
  storage?.persist?.().catch(() => undefined);
}
