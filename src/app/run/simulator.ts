import type { Failure, Notice, WorkerResponse, Request } from '../../worker/protocol';
import { page as t } from '../ui/messages/page';

/** The worker as the page sees it: one response to each request, and notices. */
export interface Simulator {
  ask(request: Request): Promise<WorkerResponse>;
  /** Returns a function that unsubscribes. */
  onNotice(listener: (notice: Notice) => void): () => void;
}

/** A request that the worker rejected, with what to show. */
export class RejectedRequest extends Error {
  constructor(readonly failure: Failure) {
    super(failure.reason);
    this.name = 'RejectedRequest';
  }
}

/** Sends a request and returns its response of the expected type; throws {@link RejectedRequest} for any other. */
export async function sendRequest<Type extends WorkerResponse['type']>(
  simulator: Simulator,
  type: Type,
  request: Request,
): Promise<Extract<WorkerResponse, { type: Type }>> {
  const response = await simulator.ask(request);
  if (isType(response, type)) return response;
  if (response.type === 'failed') throw new RejectedRequest(response.failure);
  const reason = t().wasAnsweredWith(request.type, response.type);
  throw new RejectedRequest({ kind: 'bug', field: null, reason, advice: t().reloadThePage });
}

function isType<Type extends WorkerResponse['type']>(
  response: WorkerResponse,
  type: Type,
): response is Extract<WorkerResponse, { type: Type }> {
  return response.type === type;
}
