// Unlike a browser, happy-dom reports `replaceState` as a change of the hash. Importing this file drops those events.

const replaced: string[] = [];
const replaceState = history.replaceState.bind(history);

history.replaceState = (...given) => {
  const { href, hash } = location;
  replaceState(...given);
  if (location.hash !== hash) replaced.push(`${href} ${location.href}`);
};

window.addEventListener(
  'hashchange',
  (event) => {
    if (replaced[0] !== `${event.oldURL} ${event.newURL}`) return;
    replaced.shift();
    event.stopImmediatePropagation();
  },
  { capture: true },
);
