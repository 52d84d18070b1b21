import type { Failure, Notice, WorkerResponse, Request } from '../../worker/protocol';
import { page as t } from '../ui/messages/page';

/** The worker as the page sees it: one reply to each request, and notices that nobody asked for. */
export interface Simulator {
  ask(request: Request): Promise<WorkerResponse>;
  onNotice(listener: (notice: Notice) => void): void;
}

/** A request that the worker refused, with what to show. */
export class RejectedRequest extends Error {
  constructor(readonly failure: Failure) {
    super(failure.reason);
    this.name = 'Refused';
  }
}

/** Asks and answers the reply of the wanted type; throws {@link RejectedRequest} for any other. */
export async function sendRequest<Type extends WorkerResponse['type']>(
  simulator: Simulator,
  type: Type,
  request: Request,
): Promise<Extract<WorkerResponse, { type: Type }>> {
  const reply = await simulator.ask(request);
  if (isType(reply, type)) return reply;
  if (reply.type === 'failed') throw new RejectedRequest(reply.failure);
  const reason = t().wasAnsweredWith(request.type, reply.type);
  throw new RejectedRequest({ kind: 'bug', field: null, reason, advice: t().reloadThePage });
}

function isType<Type extends WorkerResponse['type']>(
  reply: WorkerResponse,
  type: Type,
): reply is Extract<WorkerResponse, { type: Type }> {
  return reply.type === type;
}
