import { handlers } from './handlers';
import { rejections } from './messages/rejections';
import {
  PROTOCOL_VERSION,
  type Envelope,
  type Failure,
  type FromWorker,
  type WorkerResponse,
} from './protocol';
import type { Simulation } from './simulation';

/** Responds to any message: the simulation handles requests of this protocol version, and all else gets `failed`. */
export async function receive(simulation: Simulation, message: unknown): Promise<FromWorker> {
  const id = idOf(message);
  const failure = id === null ? notAnEnvelope() : problemOf(message);
  if (failure !== null) return wrap(id ?? -1, { type: 'failed', failure });
  // The envelope was checked above. Each handler checks its own parameters.
  const { request } = message as Envelope;
  return wrap(id ?? -1, await simulation.handle(request));
}

function wrap(id: number, response: WorkerResponse): FromWorker {
  return { version: PROTOCOL_VERSION, id, response };
}

function fieldOf(value: unknown, name: string): unknown {
  if (typeof value !== 'object' || value === null) return undefined;
  return Object.getOwnPropertyDescriptor(value, name)?.value;
}

function idOf(message: unknown): number | null {
  const id = fieldOf(message, 'id');
  return typeof id === 'number' ? id : null;
}

function problemOf(message: unknown): Failure | null {
  const version = fieldOf(message, 'version');
  if (version !== PROTOCOL_VERSION) {
    const t = rejections();
    return {
      kind: 'version',
      field: 'version',
      reason: t.twoVersions(shown(version), PROTOCOL_VERSION),
      advice: t.reloadBoth,
    };
  }
  const type = fieldOf(fieldOf(message, 'request'), 'type');
  if (typeof type === 'string' && Object.hasOwn(handlers, type)) return null;
  const t = rejections();
  return {
    kind: 'input',
    field: 'request.type',
    reason: t.unknownRequest(shown(type)),
    advice: t.reload,
  };
}

function notAnEnvelope(): Failure {
  const t = rejections();
  return {
    kind: 'input',
    field: 'id',
    reason: t.noId,
    advice: t.reload,
  };
}

function shown(value: unknown): string {
  return typeof value === 'string' ? `“${value}”` : String(value);
}
