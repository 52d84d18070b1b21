import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { onTestFinished, vi } from 'vitest';
import { SavedWork } from '../store.svelte';

/** A browser profile for one test in Node. `items` is its localStorage. */
export function profileWith(initial: Record<string, string> = {}) {
  const items = { ...initial };
  Object.setPrototypeOf(items, {
    getItem: (key: string) => items[key],
    setItem: (key: string, text: string) => (items[key] = text),
    removeItem: (key: string) => Reflect.deleteProperty(items, key),
  });
  const events = new EventTarget();
  vi.stubGlobal('localStorage', items);
  vi.stubGlobal('indexedDB', new IDBFactory());
  vi.stubGlobal('addEventListener', events.addEventListener.bind(events));
  vi.stubGlobal('removeEventListener', events.removeEventListener.bind(events));
  const tabs: SavedWork[] = [];
  onTestFinished(async () => {
    vi.useRealTimers();
    vi.restoreAllMocks();
    await Promise.all(tabs.map((tab) => tab.close()));
    vi.unstubAllGlobals();
  });
  return {
    items,
    send: (type: string, fields: object) =>
      events.dispatchEvent(Object.assign(new Event(type), fields)),
    openTab: async (): Promise<SavedWork> => {
      const tab = new SavedWork();
      tabs.push(tab);
      tab.open();
      await tab.settled();
      return tab;
    },
  };
}

/** Aborts every transaction that writes this key, as a full disk or a crash would. */
export function abortWritesOf(failing: string) {
  const put = Reflect.get(IDBObjectStore.prototype, 'put');
  return vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (
    this: IDBObjectStore,
    value,
    key,
  ) {
    const request = put.call(this, value, key);
    if (key === failing) this.transaction.abort();
    return request;
  });
}
