import { rejectionOf, type Flight } from '../../core/flight';
import type { EndPoint, Ms } from '../../core/ids';
import { holdsMessages } from '../../core/link';
import type { ClusterView, LinkView, MessageView } from '../../core/view';

/** Where a message stops when it or its link is held or its receiver is paused, and where a disconnected link loses it. */
export const MIDWAY = 0.5;
/** Where a message stops when its receiver is down. */
const AT_THE_DOOR = 0.85;

/**
 * Where a message is at a cluster time, given the faults of `view`. It moves evenly from its sending to its due time,
 * as far as those faults let it. Nothing depends on its past, so any frame can be drawn without the ones before it.
 */
export function flightAt(message: MessageView, view: ClusterView<unknown>, nowMs: Ms): Flight {
  const limit = limitOf(message, view);
  const isStopped = message.dueMs === null || nowMs >= stopMsOf(message, view);
  const progress = isStopped ? limit : (nowMs - message.sentMs) / delayOf(message);
  return { ...flightOf(message, progress), held: isStopped && limit === MIDWAY };
}

/** The same in a still, where a message that has only just set out on a held link must not look as if it will arrive. */
export function flightAtRest(message: MessageView, view: ClusterView<unknown>): Flight {
  const flight = flightAt(message, view, view.nowMs);
  return isOnHeldLink(message, view) ? { ...flight, held: true } : flight;
}

/** A message that is neither held nor lost. */
export function flightOf(message: MessageView, progress: number): Flight {
  return { message, progress, held: false, lost: false, rejection: rejectionOf(message) };
}

/** The cluster time at which a message has come as far as it can. */
export function stopMsOf(message: MessageView, view: ClusterView<unknown>): Ms {
  return message.sentMs + delayOf(message) * limitOf(message, view);
}

type Links = Pick<ClusterView, 'links'>;

/** The link that a message takes, if that has a fault. */
export function faultyLinkOf({ from, to }: MessageView, view: Links): LinkView | undefined {
  return view.links.find((link) => link.from === from && link.to === to);
}

export function isOnHeldLink(message: MessageView, view: Links): boolean {
  return holdsMessages(faultyLinkOf(message, view));
}

export function stateOf(view: ClusterView<unknown>, process: EndPoint): string {
  if (process === 'controller') return view.controller?.state ?? 'running';
  return view.brokers.find(({ brokerId }) => brokerId === process)?.state ?? 'running';
}

function limitOf(message: MessageView, view: ClusterView<unknown>): number {
  const receiver = stateOf(view, message.to);
  // Any closer, a record that waits would look as if it were stored.
  if (message.dueMs === null || isOnHeldLink(message, view) || receiver === 'paused') return MIDWAY;
  return receiver === 'running' ? 1 : AT_THE_DOOR;
}

/** At least 1, so that a message without a delay is still at its sender when it is sent. */
function delayOf({ sentMs, dueMs }: MessageView): Ms {
  return Math.max(1, (dueMs ?? sentMs) - sentMs);
}
