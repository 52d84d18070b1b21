import type { Failure, WorkerResponse, Request } from '../../worker/protocol';
import { sendRequest, RejectedRequest, type Simulator } from './simulator';

/** Asks the worker, and keeps what the page shows of that: whether it waits, and what was refused. */
export class RequestState {
  failure = $state.raw<Failure | null>(null);
  /** Requests on their way; 0 means that what is shown is what was asked for. */
  pending = $state(0);

  constructor(private readonly simulator: Simulator) {}

  /** Asks without showing a refusal; for lists and previews. Rejects with Refused. */
  async ask<Type extends WorkerResponse['type']>(
    type: Type,
    request: Request,
  ): Promise<Extract<WorkerResponse, { type: Type }>> {
    this.pending += 1;
    try {
      return await sendRequest(this.simulator, type, request);
    } finally {
      this.pending -= 1;
    }
  }

  /** Runs something that may be refused; a refusal is shown. Answers whether it went well. */
  async attempt(action: () => Promise<void>): Promise<boolean> {
    try {
      await action();
      return true;
    } catch (error) {
      if (!(error instanceof RejectedRequest)) throw error;
      this.failure = error.failure;
      return false;
    }
  }
}
