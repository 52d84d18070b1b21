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

/** Sends one session's requests, and tracks how many are pending and which failure to show. */
export class RequestState {
  failure = $state.raw<Failure | null>(null);
  /** Requests in flight. 0 means that the screen shows what was requested. */
  pending = $state(0);
  /** The name of the partition that requests are about unless they say otherwise; null for the whole run. */
  partition: string | null = null;

  constructor(private readonly simulator: Simulator) {}

  /** Rejects with RejectedRequest, and leaves it to the caller to show the failure. */
  async send<Type extends RequestType>(
    request: Request & { type: Type },
  ): Promise<ResponseTo<Type>> {
    const { partition } = this;
    const isOfPartition = partition !== null && OF_PARTITION.has(request.type);
    this.pending += 1;
    try {
      return await sendRequest<Type>(
        this.simulator,
        isOfPartition ? { partition, ...request } : request,
      );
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
