// Loads the whole page into happy-dom. This file and inline-worker.ts are all that page tests know of its internals.
import { setTimeout as nextTask } from 'node:timers/promises';
import { IDBFactory } from 'fake-indexeddb';
import { mount, tick, unmount } from 'svelte';
import { vi } from 'vitest';
import { waitUntil } from '#testing/wait-until';
import { editing } from '../write/editor/editing.svelte';
import { parseEmbedUrl } from '../show/embed/url';
import { registerPageTools } from '../run/page-tool';
import App from '../shell/App.svelte';
import Embed from '../shell/embed/Embed.svelte';
import { pagesLeft } from '../shell/keep-scroll-position';
import { PAGE_TOOLS } from '../tools';
import { savedWork } from '../ui/saved-work/store.svelte';
import { InlineWorker } from './inline-worker';
import { clearTimers, trackTimers } from './timers';

registerPageTools(PAGE_TOOLS);

let mounted: object | null = null;
/** How many actions are waiting for the page. */
let actions = 0;

/** Only a screen's root element says that it is idle or playing. A selector would search the whole page after every change. */
function pageIs(state: 'idle' | 'playing'): boolean {
  return [...document.body.children].some((part) =>
    [part, ...part.children].some((root) => root.getAttribute(`data-${state}`) === 'true'),
  );
}

/** Modules outlive the page here, so a tool's tests add what resets their state when the page closes. */
export const onClose = new Set<() => void>();

const listen = addEventListener;
const listeners: Parameters<typeof listen>[] = [];

/** Notes the page's listeners on the window. One that stayed would keep the whole page in memory. */
function trackListeners(): void {
  vi.stubGlobal('addEventListener', (...given: Parameters<typeof listen>) => {
    listeners.push(given);
    listen(...given);
  });
}

/** Loads a URL as a new document, such as `#/kafka/slow-follower/5` or `?embed=1#/kafka/slow-follower`. */
export async function load(url: string, historyState: unknown = null): Promise<void> {
  await close();
  history.replaceState(historyState, '', url.replace(/^(?=[#?]|$)/, '/'));
  // The new page must not hear the events of the old one.
  await nextTask();
  // During an action, the clock skips only through playback, so that the next action finds the page as this one left it.
  trackTimers(() => pageIs(actions === 0 ? 'idle' : 'playing'));
  trackListeners();
  const { search, hash } = location;
  if (!search.includes('embed=1') || parseEmbedUrl(search, hash).stores) savedWork.open();
  const target = document.body.appendChild(document.createElement('div'));
  mounted = search.includes('embed=1')
    ? mount(Embed, { target, props: { given: parseEmbedUrl(search, hash) } })
    : mount(App, { target });
  await idle();
}

export const reload = (): Promise<void> => load(location.href, history.state);

/** Opens a URL hash in the open page, or else loads the page. */
export async function open(hash: string): Promise<void> {
  if (mounted === null) {
    await load(hash);
    return;
  }
  if (location.hash === hash) return;
  await new Promise((resolve) => {
    addEventListener('hashchange', resolve, { once: true });
    location.hash = hash;
  });
  await idle();
}

/** Waits until nothing is loading or animating. */
export async function idle(): Promise<void> {
  actions += 1;
  try {
    await nextTask();
    await tick();
    // The first start of a worker compiles its modules, which must not count against the limit below.
    await Promise.all(InlineWorker.starts);
    await waitUntil(() => pageIs('idle'));
  } finally {
    actions -= 1;
  }
}

/** Closes the page and deletes what it has stored. The next visit is that of another person. */
export async function emptyProfile(): Promise<void> {
  await close();
  editing.close();
  localStorage.clear();
  sessionStorage.clear();
  globalThis.indexedDB = new IDBFactory();
}

async function close(): Promise<void> {
  if (mounted !== null) await unmount(mounted);
  mounted = null;
  for (const worker of InlineWorker.running) worker.terminate();
  clearTimers();
  for (const given of listeners.splice(0)) removeEventListener(...given);
  await savedWork.close();
  pagesLeft.clear();
  for (const forget of onClose) forget();
  document.body.replaceChildren();
}
