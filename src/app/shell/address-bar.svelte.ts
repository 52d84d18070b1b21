import type { Router } from './router.svelte';

/** Browsers reject history updates that come too often, so a hash that only names another frame waits this long. */
const SAME_RUN_DELAY_MS = 120;
/** Updating the history takes as long as drawing a run, so the hash of another run waits for one paint. */
const OTHER_RUN_DELAY_MS = 20;
/** Longer than the pause between two moves of a slider, the second of which would otherwise wait for the history. */
const SLIDER_DELAY_MS = 400;
/** For playback and drags, and longer than most transitions. Chromium loads the page's icon again after each update, which is too costly for every frame. */
const MOVING_DELAY_MS = 2_000;

/** Keeps the browser's address bar and the router in step. */
export class AddressBar {
  private written = $state(orHome(location.hash));
  private timer = 0;
  readonly upToDate: boolean = $derived.by(
    () => this.router.hash === null || this.router.hash === this.written,
  );

  constructor(private readonly router: Pick<Router, 'hash' | 'follow'>) {}

  write(hash: string, { hasSlider = false, isMoving = false } = {}): void {
    clearTimeout(this.timer);
    const isSameRun = withoutFrame(hash) === withoutFrame(this.written);
    const restingDelayMs = hasSlider ? SLIDER_DELAY_MS : SAME_RUN_DELAY_MS;
    const sameRunDelayMs = isMoving ? MOVING_DELAY_MS : restingDelayMs;
    const before = location.hash;
    this.timer = window.setTimeout(
      () => {
        // A link was followed in the meantime, and its `hashchange` event has yet to arrive.
        if (location.hash !== before && location.hash !== hash) return;
        if (orHome(location.hash) !== hash) history.replaceState(history.state, '', hash);
        this.written = hash;
      },
      isSameRun ? sameRunDelayMs : OTHER_RUN_DELAY_MS,
    );
  }

  /** Writes the current hash at once. Called before a link is followed, so that Back returns to this very frame. */
  flush(): void {
    const { hash } = this.router;
    if (hash === null || hash === this.written) return;
    clearTimeout(this.timer);
    history.replaceState(history.state, '', hash);
    this.written = hash;
  }

  async follow(given: string): Promise<void> {
    const hash = orHome(given);
    clearTimeout(this.timer);
    this.written = hash;
    await this.router.follow(hash);
    // An invalid hash changes nothing on screen, so nothing else would replace it.
    if (this.written === hash && this.router.hash !== null) this.write(this.router.hash);
  }
}

/** The home page keeps a URL without a hash as it is. */
function orHome(hash: string): string {
  return hash === '' ? '#/' : hash;
}

function withoutFrame(hash: string): string {
  return hash.slice(0, hash.lastIndexOf('/'));
}
