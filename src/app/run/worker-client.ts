import {
  NO_STORE,
  PROTOCOL_VERSION,
  type Envelope,
  type Failure,
  type FromWorker,
  type Notice,
  type WorkerResponse,
  type Request,
} from '../../worker/protocol';
import { run as t } from './messages/run';

/** The part of a Worker that the client needs; tests bring their own. */
export interface WorkerPort {
  postMessage(message: Envelope): void;
  onmessage: ((event: MessageEvent<FromWorker>) => unknown) | null;
  onmessageerror: ((event: MessageEvent) => unknown) | null;
  onerror: ((event: ErrorEvent) => unknown) | null;
}

/**
 * The page's side of the protocol, which any number of sessions can share. `ask` never rejects: if the worker breaks,
 * every pending and later request gets `failed`, and a `crashed` notice is sent.
 */
export class SimulatorClient {
  private readonly port: WorkerPort;
  private readonly waiting = new Map<number, (response: WorkerResponse) => void>();
  private readonly listeners = new Set<(notice: Notice) => void>();
  private lastId = 0;
  private broken: Failure | null = null;

  constructor(port: WorkerPort) {
    this.port = port;
    port.onmessage = ({ data }) => {
      this.receive(data);
    };
    port.onmessageerror = () => {
      this.breakDown(t().workerMessageUnreadable);
    };
    port.onerror = (event) => {
      event.preventDefault();
      this.breakDown(event.message || t().workerStartFailed);
    };
  }

  /** Sends a request and resolves with its response. */
  ask(request: Request): Promise<WorkerResponse> {
    if (this.broken !== null) return Promise.resolve({ type: 'failed', failure: this.broken });
    this.lastId += 1;
    const id = this.lastId;
    return new Promise((resolve) => {
      this.waiting.set(id, resolve);
      this.port.postMessage({ version: PROTOCOL_VERSION, id, request });
    });
  }

  /** Subscribes to notices. Returns a function that unsubscribes. */
  onNotice(listener: (notice: Notice) => void): () => void {
    this.listeners.add(listener);
    return () => {
      this.listeners.delete(listener);
    };
  }

  private receive(message: FromWorker): void {
    if (message.id === null) {
      for (const listener of this.listeners) listener(message.notice);
      return;
    }
    const resolve = this.waiting.get(message.id);
    this.waiting.delete(message.id);
    resolve?.(message.response);
  }

  private breakDown(reason: string): void {
    const failure: Failure = {
      kind: 'bug',
      field: null,
      reason,
      advice: t().reloadAdvice,
    };
    this.broken = failure;
    for (const resolve of this.waiting.values()) resolve({ type: 'failed', failure });
    this.waiting.clear();
    for (const listener of this.listeners)
      listener({ type: 'crashed', runId: null, failure, text: null });
  }
}

/** Starts the worker of this page. With `stores` false it keeps runs in memory only and ignores other tabs. */
export function startSimulator(stores = true): SimulatorClient {
  // Written literally, so that the bundler finds the worker.
  const worker = new Worker(new URL('../../worker/simulator.worker.ts', import.meta.url), {
    type: 'module',
    // Passed as the name, because the worker opens its store before the first request.
    name: stores ? 'simulator' : NO_STORE,
  });
  return new SimulatorClient(worker);
}
