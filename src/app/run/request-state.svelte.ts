import type { Failure, Request, RequestType, ResponseTo } from '../../worker/protocol';
import { sendRequest, RejectedRequest, type Simulator } from './simulator';

/** Sends one session's requests, and tracks how many are pending and which failure to show. */
export class RequestState {
  failure = $state.raw<Failure | null>(null);
  /** Requests in flight. 0 means that the screen shows what was requested. */
  pending = $state(0);

  constructor(private readonly simulator: Simulator) {}

  /** Rejects with RejectedRequest, and leaves it to the caller to show the failure. */
  async send<Type extends RequestType>(
    request: Request & { type: Type },
  ): Promise<ResponseTo<Type>> {
    this.pending += 1;
    try {
      return await sendRequest<Type>(this.simulator, request);
    } finally {
      this.pending -= 1;
    }
  }

  /** Runs an action and shows the failure if one of its requests is rejected. Returns whether it succeeded. */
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
