// Runs before each page test file. Supplies what happy-dom lacks, and gives every test an empty browser profile.
import '@testing-library/jest-dom/vitest';
import 'fake-indexeddb/auto';
import { Blob, File } from 'node:buffer';
import { configure } from '@testing-library/dom';
import { afterAll, afterEach, beforeEach, expect, vi } from 'vitest';
import { WAIT_MS } from '#testing/time-limits';
import { InlineWorker } from './inline-worker';
import './quiet-history';
import { TOP_SPEED } from './timers';
import { emptyProfile } from './window';

// The page loads most of its parts when it needs them, but compiling them must not count against the limit of a wait.
import.meta.glob(
  ['../../{app,tools}/**/*.svelte', '../../sim/models/*/model.ts', '../../content/catalogue.ts'],
  { eager: true },
);

/** There is no layout, so every element has the size of the stage in a laptop's window. */
const SIZE = { width: 1280, height: 520 };

// happy-dom has `null` here. Without locks, the page acts as the only tab.
Object.defineProperty(navigator, 'locks', { value: undefined });

// Workers share this thread, so each busy one delays every action of a test.
Object.defineProperty(navigator, 'hardwareConcurrency', { value: 2 });

// happy-dom reports a change of the selection in the middle of CodeMirror's own update, which no browser does.
document.addEventListener('selectionchange', (event) => {
  event.stopImmediatePropagation();
});

configure({
  // Testing Library measures this limit on the page's clock.
  asyncUtilTimeout: WAIT_MS * TOP_SPEED,
  // No style sheet is loaded, so asking whether an element is visible would only cost time.
  defaultHidden: true,
  getElementError: (message) => new Error(message?.slice(0, 1_000)),
});

/** Accessible names depend on which elements are inline. happy-dom takes long to say so, and is often wrong. */
function styleOf(element: Element): Partial<CSSStyleDeclaration> {
  const display = /^(wbr|b|code|em|mark|tspan)$/.test(element.localName) ? 'inline' : 'block';
  return {
    display,
    visibility: 'visible',
    getPropertyValue: (name) => (name === 'display' ? display : ''),
  };
}

beforeEach(() => {
  vi.stubGlobal('getComputedStyle', styleOf);
  const match = matchMedia.bind(window);
  vi.stubGlobal('matchMedia', (query: string) =>
    match(query.replace('(prefers-reduced-motion: reduce)', '(min-width: 0px)')),
  );
  vi.stubGlobal('isSecureContext', true);
  vi.stubGlobal('Worker', InlineWorker);
  // Unlike those of happy-dom, these can be cloned and streamed.
  vi.stubGlobal('Blob', Blob);
  vi.stubGlobal('File', File);
  Object.defineProperties(HTMLElement.prototype, {
    clientWidth: { value: SIZE.width, configurable: true },
    clientHeight: { value: SIZE.height, configurable: true },
  });
  vi.spyOn(navigator.clipboard, 'writeText').mockRejectedValue(new Error('denied'));
  const errors = vi.spyOn(console, 'error');
  return () => {
    const logged = [...errors.mock.calls];
    vi.restoreAllMocks();
    vi.unstubAllGlobals();
    expect(logged).toEqual([]);
  };
});

afterEach(emptyProfile);
afterAll(() => Promise.all(InlineWorker.starts));
