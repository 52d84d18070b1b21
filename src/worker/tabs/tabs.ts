import { openChannel } from '#base/input/open-channel';
import { ownName } from '#base/input/this-file';
import { readTabMessage, type TabMessage } from './tab-message';

/** Whether this tab writes a run, or follows the tab that writes it. */
export type Role = 'writer' | 'reader';

/** A tab's lock on a run, held (writer) or waited for (reader) until it is released. */
export interface RunLock {
  readonly role: Role;
  release(): void;
}

/** How the tabs of one browser agree who writes a run. */
export interface TabCoordinator {
  /**
   * Takes the lock if it is free, and otherwise waits for it as a reader. `promoted` is called once, when a
   * reader gets the lock.
   */
  lock(runId: string, promoted: () => void): Promise<RunLock>;
  broadcast(message: TabMessage): void;
  /** Sets the only listener for broadcasts from other tabs. */
  listen(listener: (message: TabMessage) => void): void;
}

/**
 * For a page without Web Locks, which browsers withhold on plain HTTP. Every tab is a writer, and finds out from the
 * store that another one wrote first (`RunWriter.isOutdated`).
 */
export class OnlyTab implements TabCoordinator {
  lock(): Promise<RunLock> {
    return Promise.resolve({
      role: 'writer',
      release: () => {
        // There is no lock to release.
      },
    });
  }

  broadcast(): void {
    // Without Web Locks no tab follows another, so there is nothing to send.
  }

  listen(): void {
    // Without Web Locks no tab broadcasts, so there is nothing to receive.
  }
}

/** Web Locks decide who writes, and a BroadcastChannel reports changes. Closing a tab frees its locks. */
export class BrowserTabs implements TabCoordinator {
  private readonly locks: LockManager;
  private readonly channel: BroadcastChannel;
  /** The browser frees a lock some time after its release. Until then, this tab would mistake its own lock for another tab's. */
  private released: Promise<unknown> = Promise.resolve();

  constructor(locks: LockManager, channel: BroadcastChannel) {
    this.locks = locks;
    this.channel = channel;
  }

  async lock(runId: string, promoted: () => void): Promise<RunLock> {
    const name = ownName(`isrscope-run-${runId}`);
    await this.released;
    const { promise: held, resolve: letGo } = withResolvers();
    const waiting = new AbortController();
    const attempt = this.takeIfFree(name, held);
    const isWriter = await attempt.isTaken;
    const ended = isWriter
      ? attempt.ended
      : this.locks
          .request(name, { signal: waiting.signal }, () => {
            promoted();
            return held;
          })
          .catch(() => {
            // The reader closed the run, and aborted this request, before it got the lock.
          });
    return {
      role: isWriter ? 'writer' : 'reader',
      release: () => {
        waiting.abort();
        letGo();
        this.released = this.released.then(() => ended);
      },
    };
  }

  broadcast(message: TabMessage): void {
    this.channel.postMessage(message);
  }

  listen(listener: (message: TabMessage) => void): void {
    this.channel.onmessage = ({ data }) => {
      const message = readTabMessage(data);
      if (message !== null) listener(message);
    };
  }

  /** Takes the lock unless another tab has it, and holds it until `held` resolves. `ended` resolves once it is free again. */
  private takeIfFree(name: string, held: Promise<void>) {
    let ended: Promise<unknown> = Promise.resolve();
    const isTaken = new Promise<boolean>((resolve, reject) => {
      ended = this.locks
        .request(name, { ifAvailable: true }, (lock) => {
          resolve(lock !== null);
          return lock === null ? undefined : held;
        })
        .catch((error: unknown) => {
          // A browser that blocks storage denies locks too, and then tabs have nothing in common.
          if (error instanceof DOMException && error.name === 'SecurityError') resolve(true);
          else reject(error instanceof Error ? error : new Error(String(error)));
        });
    });
    return { isTaken, ended };
  }
}

function withResolvers(): { promise: Promise<void>; resolve: () => void } {
  let resolve = (): void => undefined;
  const promise = new Promise<void>((done) => {
    resolve = done;
  });
  return { promise, resolve };
}

/** Coordinates with the other tabs of this browser, if the browser supports it. */
export function browserTabs(): TabCoordinator {
  const { locks } = globalThis.navigator as Partial<Pick<Navigator, 'locks'>>;
  if (locks === undefined) return new OnlyTab();
  const channel = openChannel('isrscope');
  return channel === null ? new OnlyTab() : new BrowserTabs(locks, channel);
}
