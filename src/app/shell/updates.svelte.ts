/** The least time between two update checks, in ms. */
const CHECK_INTERVAL_MS = 3 * 3_600_000;

/** Registers the service worker for offline use. A newer version offerUpdate until the user accepts it. */
export class Updates {
  /** `ready`: a newer version is waiting. `elsewhere`: another tab activated it, and this tab runs the old one. */
  offer = $state<'none' | 'ready' | 'elsewhere'>('none');
  private waiting: ServiceWorker | null = null;
  private accepted = false;
  private readonly mayCheck: () => boolean;

  /** `mayCheck` is false during a presentation. */
  constructor(mayCheck: () => boolean) {
    this.mayCheck = mayCheck;
  }

  /** The page still works if the browser has no service workers, denies them, or is offline. */
  async start(): Promise<void> {
    const { serviceWorker } = navigator as Partial<Pick<Navigator, 'serviceWorker'>>;
    if (serviceWorker === undefined) return;
    let isControlled = serviceWorker.controller !== null;
    serviceWorker.addEventListener('controllerchange', () => {
      // The controller also changes on a first visit, which needs no reload.
      if (this.accepted) location.reload();
      else if (isControlled) this.offer = 'elsewhere';
      isControlled = true;
    });
    try {
      const registration = await serviceWorker.register('./sw.js', { scope: './' });
      if (isControlled && registration.waiting !== null) this.offerUpdate(registration.waiting);
      const follow = (): void => {
        const { installing, active } = registration;
        // On a first visit there is no older version to replace.
        if (active === null) return;
        installing?.addEventListener('statechange', () => {
          if (installing.state === 'installed') this.offerUpdate(installing);
        });
      };
      // The browser checks for an update on reload, and may already be installing one.
      follow();
      registration.addEventListener('updatefound', follow);
      this.checkPeriodically(registration);
    } catch {
      // A private window may deny the registration.
    }
  }

  /** Activates the newer version. The run is stored, so it reopens after the reload. */
  readonly useNow = (): void => {
    this.accepted = true;
    if (this.offer === 'elsewhere' || this.waiting === null) location.reload();
    else this.waiting.postMessage('use-now');
  };

  /** Checks for updates in a page that stays open for days, whenever it is visible. */
  private checkPeriodically(registration: ServiceWorkerRegistration): void {
    let lastMs = Date.now();
    const check = (): void => {
      if (document.visibilityState !== 'visible' || !this.mayCheck()) return;
      if (Date.now() - lastMs < CHECK_INTERVAL_MS) return;
      lastMs = Date.now();
      registration.update().catch(() => {
        // The next check tries again.
      });
    };
    document.addEventListener('visibilitychange', check);
    setInterval(check, CHECK_INTERVAL_MS / 6);
  }

  private offerUpdate(worker: ServiceWorker): void {
    this.waiting = worker;
    this.offer = 'ready';
  }
}
