/**
 * Defines `window.bench`, the actions that the benchmark times. Playwright runs this function in every new document,
 * so it cannot refer to anything outside itself.
 *
 * A sample runs from one mark to the next. The mark that ends it carries the `key` under which sampler.mjs files it.
 */
export function installTools() {
  const start = () => performance.mark('bench:');
  const end = (key) => performance.mark(`bench:${key}`);

  // Not the mini-map of a long log, which is a slider too.
  const slider = () => document.querySelector('[data-testid="timeline-area"] [role="slider"]');
  const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
  const ANY_CHANGE = { subtree: true, childList: true, attributes: true, characterData: true };

  // A message posted during an animation frame arrives right after that frame's style, layout and paint.
  const { port1, port2 } = new MessageChannel();
  const painted = () =>
    new Promise((resolve) => {
      port1.onmessage = resolve;
      requestAnimationFrame(() => port2.postMessage(null));
    });

  const until = (condition, target = document, changes = ANY_CHANGE) =>
    new Promise((resolve, reject) => {
      const timer = setTimeout(() => reject(new Error(`Timed out on ${condition}`)), 120_000);
      const check = () => {
        if (!condition()) return;
        clearTimeout(timer);
        observer.disconnect();
        resolve();
      };
      const observer = new MutationObserver(check);
      observer.observe(target, changes);
      check();
    });

  const playheadMoves = () => {
    const before = slider().ariaValueNow;
    const changes = { attributeFilter: ['aria-valuenow'] };
    return until(() => slider().ariaValueNow !== before, slider(), changes);
  };

  /** Times `action` until `shown` resolves and the result is painted. */
  const timeUntilPainted = async (key, action, shown = playheadMoves()) => {
    start();
    action();
    await shown;
    await painted();
    end(key);
  };

  const press = (key) =>
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));

  window.bench = {
    /** Changes and paints 100 SVG texts in an otherwise empty page. */
    async baseline(key) {
      if (document.querySelector('svg') === null) {
        const markup = Array.from({ length: 100 }, (_, row) => `<text y="${7 * row}">0</text>`);
        document.body.innerHTML = `<svg width="700" height="700">${markup.join('')}</svg>`;
        await painted();
      }
      const texts = document.querySelectorAll('text');
      const change = () => {
        for (const text of texts) text.firstChild.data = `LEO ${Math.floor(Math.random() * 1e5)}`;
      };
      await timeUntilPainted(key, change, null);
      await pause(30);
    },

    /**
     * Animates to the next frame of the run. The first display frame, which shows the new state, is tagged `first`.
     * After it comes one sample for each display frame of the animation, including its pauses.
     */
    async playFrame(key) {
      await until(() => document.querySelector('[data-idle]') !== null);
      const page = document.querySelector('[data-idle]');
      await timeUntilPainted(`${key}:first`, () => press('ArrowRight'));
      let changed = false;
      const observer = new MutationObserver(() => (changed = true));
      observer.observe(document.body, ANY_CHANGE);
      for (let unchanged = 0; unchanged < 3; changed = false) {
        await painted();
        changed ||= page.dataset.idle === undefined;
        unchanged = changed ? 0 : unchanged + 1;
        if (changed) end(key);
        else start();
      }
      observer.disconnect();
    },
  };
}
