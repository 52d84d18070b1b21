import type { RunContext } from '../run/context';
import type { UiContext } from '../ui/context';
import { pageLanguage } from '../ui/language.svelte';
import { formatContentRoute, type ContentRoute } from '../ui/routes/content-route';
import { frameHash, parseRoute, requestOf, splitView, type Route } from '../ui/routes/route';
import { routeFailure } from './route-error';

/** Opens what a URL hash names, and derives the hash of what is on screen. */
export class Router {
  /** The content page that is shown instead of the run, which stays open behind it. */
  content = $state.raw<ContentRoute | null>(null);
  /** The hash of the run's current frame, even while a content page is shown. */
  readonly runHash: string | null = $derived.by(() => {
    const { session, view } = this.run;
    return session.run === null ? null : frameHash(session.run, session.index, view.current);
  });
  readonly hash: string | null = $derived.by(() =>
    this.content === null ? this.runHash : formatContentRoute(this.content),
  );

  constructor(
    private readonly run: Pick<RunContext, 'session' | 'player' | 'view'>,
    private readonly ui: UiContext,
  ) {}

  /** Opens the first URL. An invalid one is explained, and the last run or the first scenario opens instead. */
  async start(hash: string): Promise<void> {
    const { session } = this.run;
    const { place, view } = splitView(hash);
    const route = parseRoute(place);
    this.run.view.current = view;
    if (route.kind === 'learn') this.content = route.place;
    if (pageLanguage.current !== 'en') await session.setWorkerLanguage(pageLanguage.current);
    await session.start(requestOf(route) ?? { type: 'openLast' });
    this.explainError(route);
  }

  /** Follows a hash that changed by a link, by Back or by hand. */
  async follow(hash: string): Promise<void> {
    if (hash === this.hash) return;
    const { place, view } = splitView(hash);
    const route = parseRoute(place);
    if (route.kind !== 'learn') this.run.view.current = view;
    this.run.player.stop();
    this.ui.dialogs.close();
    this.ui.toast.dismiss();
    this.content = route.kind === 'learn' ? route.place : null;
    // On the way back from a content page, the run is still as it was left.
    if (route.kind === 'learn' || hash === this.runHash) return;
    const request = requestOf(route);
    if (request !== null && route.kind !== 'none') await this.run.session.start(request);
    this.explainError(route);
  }

  /** Returns to the run with a new history entry, so that Back leads to the content page. */
  leaveContent(): void {
    if (this.runHash !== null) history.pushState(null, '', this.runHash);
    this.content = null;
  }

  private explainError(route: Route): void {
    const { session } = this.run;
    session.failure = routeFailure(route, session.run, session.failure) ?? session.failure;
  }
}
