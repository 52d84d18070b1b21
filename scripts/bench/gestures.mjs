// What a person does, timed. Every function runs in the page, and so names nothing outside of itself but
// `window.bench`. Times are in ms.

/** Gives every page `window.bench`. */
export function installTools() {
  const slider = () => document.querySelector('footer [role="slider"]');
  const nextPicture = () => new Promise((done) => requestAnimationFrame(done));
  const pause = (ms) => new Promise((done) => setTimeout(done, ms));
  // One for all: opening a channel takes time, which would be measured.
  const { port1, port2 } = new MessageChannel();
  // A task that is queued before a paint runs right after it.
  const afterPaint = () =>
    new Promise((done) => {
      port1.onmessage = done;
      port2.postMessage(null);
    });
  const changed = (watched) =>
    new Promise((done, failed) => {
      const late = setTimeout(() => failed(new Error('no other frame was shown')), 5000);
      const observer = new MutationObserver(() => {
        clearTimeout(late);
        observer.disconnect();
        done();
      });
      observer.observe(...watched);
    });
  window.bench = {
    slider,
    nextPicture,
    afterPaint,
    pause,
    /** From `action` until the frame that it leads to is painted; `watched` is what shows that frame. */
    async untilPainted(action, watched = [slider(), { attributeFilter: ['aria-valuenow'] }]) {
      const change = changed(watched);
      const start = performance.now();
      action();
      await change;
      await nextPicture();
      await afterPaint();
      return performance.now() - start;
    },
    /** The times that `step` answers for -1 and 1 by turns, without the first 20. */
    async toAndFro(step) {
      await pause(500);
      const times = [];
      while (times.length < 120) {
        times.push(await step(times.length % 2 === 0 ? -1 : 1));
        await pause(60);
      }
      return times.slice(20);
    },
    /** A function that sends a pointer event at a part (0 to 1) of the timeline. */
    pointer() {
      const target = slider();
      const { left, width, top } = target.getBoundingClientRect();
      // A pointer that does not exist cannot be captured.
      target.setPointerCapture = () => undefined;
      const mouse = { isPrimary: true, pointerId: 7, pointerType: 'mouse', bubbles: true };
      return (type, part) => {
        // At the very top: further down the labels of beats catch the pointer.
        const place = { clientX: left + 2 + part * (width - 4), clientY: top + 1 };
        target.dispatchEvent(new PointerEvent(type, { ...place, ...mouse }));
      };
    },
  };
}

/** Presses at random places of the timeline. */
export async function seekAtRandom(seeks) {
  const { pointer, untilPainted, pause } = window.bench;
  const send = pointer();
  const times = [];
  for (let part = 0; times.length < seeks;) {
    // Never where the playhead stands.
    part = (part + 0.01 + 0.98 * Math.random()) % 1;
    times.push(await untilPainted(() => send('pointerdown', part)));
    send('pointerup', part);
    // What follows a move (saving the playhead, the address) is not part of the next one.
    await pause(150);
  }
  return times;
}

/** Steps between neighbours near the end of the run: their times, and the size of the stage. */
export async function stepToAndFro() {
  const { untilPainted, toAndFro } = window.bench;
  const press = (key) =>
    untilPainted(() =>
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true })),
    );
  await press('End');
  // Not at the very end: there the buttons that continue the run come and go.
  await press('ArrowLeft');
  const times = await toAndFro((step) => press(step < 0 ? 'ArrowLeft' : 'ArrowRight'));
  const { width, height } = document.querySelector('svg.stage').getBoundingClientRect();
  return { times, size: { width, height } };
}

/** Drags the playhead over the whole run, a move for each picture: the time between pictures, and the frames shown. */
export async function scrubToTheEnd(moves) {
  const { pointer, slider, nextPicture, pause } = window.bench;
  const send = pointer();
  send('pointerdown', 0);
  await pause(500);
  const gaps = [];
  const shown = new Set();
  let last = await nextPicture();
  for (let move = 1; move <= moves; move += 1) {
    send('pointermove', move / moves);
    const now = await nextPicture();
    gaps.push(now - last);
    shown.add(slider().ariaValueNow);
    last = now;
  }
  send('pointerup', 1);
  return { gaps, shown: shown.size };
}

/** Opens every scenario of the list: from the press until its stage is painted. */
export async function openEach() {
  const { nextPicture, afterPaint, pause } = window.bench;
  const has = (selector) => document.querySelector(selector) !== null;
  const title = () => document.querySelector('[data-testid="title"]').textContent;
  const rows = [
    ...document.querySelectorAll('[data-testid="scenarios"] > ol button.row:not([aria-current])'),
  ];
  const times = [];
  for (const button of rows) {
    do await pause(100);
    while (!has('[data-idle="true"]'));
    const before = title();
    const start = performance.now();
    button.click();
    do await nextPicture();
    while (title() === before || !has('svg.stage [role="button"]'));
    await afterPaint();
    times.push(performance.now() - start);
  }
  return times;
}

/** In an empty page: 100 SVG texts are changed and painted. Nothing of ours runs, so this measures the machine. */
export async function paintPlainTexts() {
  const { nextPicture, afterPaint, pause } = window.bench;
  const texts = Array.from({ length: 100 }, (_, at) => `<text y="${7 * at}">0</text>`);
  document.body.innerHTML = `<svg width="700" height="700">${texts.join('')}</svg>`;
  const times = [];
  while (times.length < 60) {
    await pause(150);
    const start = performance.now();
    for (const text of document.querySelectorAll('text')) {
      text.firstChild.data = `LEO ${Math.floor(Math.random() * 1e5)}`;
    }
    await nextPicture();
    await afterPaint();
    times.push(performance.now() - start);
  }
  return times;
}
