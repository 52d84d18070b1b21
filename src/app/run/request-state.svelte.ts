import type { Failure, Request, RequestType, ResponseTo } from '../../worker/protocol';
import { sendRequest, RejectedRequest, type Simulator } from './simulator';

/** The requests that are about the open partition. */
const OF_PARTITION: ReadonlySet<RequestType> = new Set([
  'frames',
  'overview',
  'timeRange',
  'spaceTime',
  'sentences',
  'highlight',
  'durations',
  'explain',
  'metricChanges',
  'experiment',
] as const);

/** Sends one session's requests, and tracks whether any is pending and which failure to show. */
export class RequestState {
  failure = $state.raw<Failure | null>(null);
  /** Whether a request is in flight. If none is, the screen shows what was requested. */
  isBusy = $state(false);
  /** The name of the partition that requests are about unless they say otherwise; null for the whole run. */
  partition: string | null = null;
  /** Not reactive, so that only the first request and the last response update the page. */
  private pending = 0;

  constructor(private readonly simulator: Simulator) {}

  /** Rejects with RejectedRequest, and leaves it to the caller to show the failure. */
  async send<Type extends RequestType>(
    request: Request & { type: Type },
  ): Promise<ResponseTo<Type>> {
    const { partition } = this;
    const isOfPartition = partition !== null && OF_PARTITION.has(request.type);
    this.pending += 1;
    this.isBusy = true;
    try {
      return await sendRequest<Type>(
        this.simulator,
        isOfPartition ? { partition, ...request } : request,
      );
    } finally {
      this.pending -= 1;
      this.isBusy = this.pending > 0;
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
