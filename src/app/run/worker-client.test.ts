import { afterEach, expect, test, vi } from 'vitest';
import { endWhenCached } from './worker-client';

afterEach(() => {
  vi.unstubAllGlobals();
});

test.each([
  ['a cached page ends a worker that is in use, and reloads on its return', true, true, 1],
  ['a cached page with an unused worker returns as it was', true, false, 0],
  ['a page that is not cached leaves its worker to the browser', false, true, 0],
])('%s', (_, persisted, isInUse, times) => {
  const page = new EventTarget();
  const [terminate, reload] = [vi.fn(), vi.fn()];
  vi.stubGlobal('window', page);
  vi.stubGlobal('location', { reload });
  endWhenCached({ terminate }, () => isInUse);

  page.dispatchEvent(Object.assign(new Event('pagehide'), { persisted }));
  expect(terminate).toHaveBeenCalledTimes(times);
  expect(reload).not.toHaveBeenCalled();
  page.dispatchEvent(new Event('pageshow'));
  expect(reload).toHaveBeenCalledTimes(times);
});
