// Rules in this file, listed by `npm run reference` from rule-reference.ts:
// - PC-8 Request timeout and broken connections (NetworkClient)
// - PC-17 Order on a connection (NetworkClient)
//
// Connecting takes no time, and fails at once if the broker is down, paused or behind a faulty link. A producer gets
// its id without a request.

import { linkOf } from '#sim/core/view';
import type { BrokerId } from '#base/ids';
import { mapped } from '../../copy-state';
import { because, compare, type Why } from '#sim/core/why';
import type { Content } from '../../protocol';
import type { Sim } from '../../sim';
import { isAlive } from '../../state';
import type { Alarm } from '../alarm';
import type { Client, Connection, OpenRequest } from '../state';
import { clientOf, clientsOf, updateClient, updateClients } from '../store';
import { backoffMs } from './backoff';
import { hasGap } from './order';
import { messagesIn } from '../../in-flight';

/** A request that ended without a response. */
export interface LostRequest {
  readonly request: number;
  readonly broker: BrokerId;
  readonly error: 'REQUEST_TIMED_OUT' | 'NETWORK_EXCEPTION';
  readonly why: Why;
}

export function connectionTo({ connections }: Client, broker: BrokerId): Connection | undefined {
  return connections.find((connection) => connection.broker === broker);
}

function isOpen({ state }: Sim, from: BrokerId | 'client', to: BrokerId | 'client'): boolean {
  return (linkOf(state, from, to)?.state ?? 'open') === 'open';
}

/** Whether a handshake would succeed. A starting broker accepts clients once it is unfenced. */
export function isReachable(sim: Sim, broker: BrokerId): boolean {
  const { process, lifecycle } = sim.broker(broker);
  const listens = lifecycle === 'running' || lifecycle === 'pendingShutdown';
  return (
    process === 'running' &&
    listens &&
    isOpen(sim, 'client', broker) &&
    isOpen(sim, broker, 'client')
  );
}

/** PC-6: the connection to a broker, opened if necessary. Null while the client cannot connect. */
export function connect(sim: Sim, name: string, broker: BrokerId, alarm: Alarm): Connection | null {
  const client = clientOf(sim, name);
  const existing = connectionTo(client, broker);
  if (existing !== undefined) return existing;
  if (!alarm.isDue(client.reconnects[broker]?.notBeforeMs ?? 0)) return null;
  if (!isReachable(sim, broker)) {
    noteDisconnect(sim, name, broker);
    return null;
  }
  const { incarnation } = sim.broker(broker);
  const connection = { id: sim.nextId(), broker, incarnation, closedByBroker: false, requests: [] };
  updateClient(sim, name, {
    connections: [...client.connections, connection],
    reconnects: { ...client.reconnects, [broker]: { failures: 0, notBeforeMs: 0 } },
  });
  return connection;
}

/** PC-4 and PC-11: a connection that closes or fails delays the next one, and makes the metadata suspect. */
function noteDisconnect(sim: Sim, name: string, broker: BrokerId): void {
  const client = clientOf(sim, name);
  const failures = (client.reconnects[broker]?.failures ?? 0) + 1;
  const notBeforeMs = sim.nowMs + backoffMs(client, 'reconnect', failures);
  updateClient(sim, name, {
    connections: client.connections.filter((connection) => connection.broker !== broker),
    reconnects: { ...client.reconnects, [broker]: { failures, notBeforeMs } },
    refresh: { ...client.refresh, needed: true },
  });
}

export function updateConnection(
  sim: Sim,
  name: string,
  id: number,
  change: Partial<Connection>,
): void {
  const connections = mapped(clientOf(sim, name).connections, (connection) =>
    connection.id === id ? Object.assign({}, connection, change) : connection,
  );
  updateClient(sim, name, { connections });
}

/** An id for a client's request. It is negative, because hand-made requests are named by their command. */
export function nextRequestId(sim: Sim): number {
  return -sim.nextId();
}

/** Sends a request and waits for its response. */
export function sendRequest(
  sim: Sim,
  connection: Connection,
  api: OpenRequest['api'],
  content: Content & { readonly request: number; readonly client: string },
): void {
  awaitResponse(sim, content.client, connection, { id: content.request, api });
  sim.send('client', connection.broker, content);
}

export function awaitResponse(
  sim: Sim,
  name: string,
  connection: Connection,
  { id, api }: Omit<OpenRequest, 'sentMs'>,
): void {
  const requests = [...connection.requests, { id, api, sentMs: sim.nowMs }];
  updateConnection(sim, name, connection.id, { requests });
}

/** Ends the wait for a response. Returns false if the request's connection has been closed. */
export function acceptResponse(sim: Sim, name: string, request: number): boolean {
  for (const { id, requests } of clientOf(sim, name).connections) {
    const others = requests.filter((other) => other.id !== request);
    if (others.length === requests.length) continue;
    updateConnection(sim, name, id, { requests: others });
    return true;
  }
  return false;
}

/** PC-8: closes the connections that broke or timed out, and returns their requests, oldest first. */
export function closeFailedConnections(
  sim: Sim,
  name: string,
  alarm: Alarm,
): readonly LostRequest[] {
  const { connections, settings } = clientOf(sim, name);
  const timeoutMs = settings['request.timeout.ms'];
  const lost: LostRequest[] = [];
  for (const connection of connections) {
    if (isBroken(sim, connection)) {
      const why = because('PC-8');
      lost.push(...close(sim, name, connection, 'NETWORK_EXCEPTION', why));
      continue;
    }
    if (isReset(sim, connection)) {
      close(sim, name, connection, 'NETWORK_EXCEPTION', because('PC-17'));
      continue;
    }
    const sentMs = connection.requests[0]?.sentMs;
    if (sentMs === undefined || !alarm.isDue(sentMs + timeoutMs)) continue;
    const late = compare('time waited', sim.nowMs - sentMs, '>=', 'request.timeout.ms', timeoutMs);
    const why = because('PC-8', late);
    lost.push(...close(sim, name, connection, 'REQUEST_TIMED_OUT', why));
  }
  return lost;
}

/** A client notices a closed socket after the responses that were already sent, and not across a network fault. */
function isBroken(sim: Sim, connection: Connection): boolean {
  const broker = sim.broker(connection.broker);
  const isAccepted = isAlive(broker) && broker.incarnation === connection.incarnation;
  if (isAccepted && !connection.closedByBroker) return false;
  if (!isOpen(sim, connection.broker, 'client')) return false;
  const responses = sim.state.inFlight.filter(
    ({ from, to }) => from === connection.broker && to === 'client',
  );
  return !messagesIn(responses).some(
    ({ content }) =>
      'request' in content && connection.requests.some(({ id }) => id === content.request),
  );
}

/** PC-17: no timeout ends a connection that awaits no response, so after a loss it is reset once the network allows. */
function isReset(sim: Sim, connection: Connection): boolean {
  const { requests, broker } = connection;
  return requests.length === 0 && hasGap(sim.state, connection) && isReachable(sim, broker);
}

function close(
  sim: Sim,
  name: string,
  { id, broker, requests }: Connection,
  error: LostRequest['error'],
  why: Why,
): readonly LostRequest[] {
  noteDisconnect(sim, name, broker);
  const busySockets = clientsOf(sim).busySockets.filter(({ connection }) => connection !== id);
  updateClients(sim, { busySockets });
  return requests.map((request) => ({ request: request.id, broker, error, why }));
}
