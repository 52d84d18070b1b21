/** One end of the connection between a page and its worker. */
class Port extends EventTarget {
  onmessage: ((event: MessageEvent) => void) | null = null;

  receive(data: unknown): void {
    const event = new MessageEvent('message', { data });
    // happy-dom also calls `onmessage`.
    this.dispatchEvent(event);
  }
}

/** The `self` of each worker that is starting. vite/worker-scopes.ts hands it to the worker's entry. */
const workerScopes: (Port | null)[] = [];
Object.assign(globalThis, { workerScopes });

/** Runs a real worker entry in this thread. Messages are cloned and arrive in a later task, as in a browser. */
export class InlineWorker extends Port {
  static readonly running = new Set<InlineWorker>();
  /** A test file must not end while a worker's modules are loading. */
  static readonly starts: Promise<unknown>[] = [];
  private readonly scope: Port;
  private readonly started: Promise<unknown>;

  constructor(url: URL, { name = '' }: WorkerOptions = {}) {
    super();
    InlineWorker.running.add(this);
    const postMessage = this.deliver.bind(this, this);
    this.scope = Object.assign(new Port(), { name, postMessage });
    const index = workerScopes.push(this.scope) - 1;
    const entry = `${url.pathname}?scope=${index}`;
    // The list would otherwise keep every worker's runs in memory.
    this.started = import(/* @vite-ignore */ entry).then(() => (workerScopes[index] = null));
    InlineWorker.starts.push(this.started);
  }

  postMessage(message: unknown): void {
    this.deliver(this.scope, message);
  }

  terminate(): void {
    InlineWorker.running.delete(this);
  }

  private deliver(to: Port, message: unknown): void {
    const copy = structuredClone(message);
    void this.started.then(() =>
      setImmediate(() => {
        if (InlineWorker.running.has(this)) to.receive(copy);
      }),
    );
  }
}
