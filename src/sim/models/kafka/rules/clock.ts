// Rules in this file, listed by `npm run reference` from rule-reference.ts:
// - UF-3 Resuming after a pause (BrokerHeartbeatManager.calculateNextBrokerState)
// - 0.4 Commands, time and message delivery (BrokerMetadataPublisher.onMetadataUpdate)
//
// So that a run is repeatable, what is due in one millisecond has a fixed order: messages as they were sent, and then
// timers by their rank (running-timers.ts).

import { linkOf } from '#sim/core/view';
import type { EndPoint, Ms } from '#base/ids';
import { holdsMessages } from '#sim/core/link';
import { itemsOf } from '#sim/core/summary-list';
import { because } from '#sim/core/why';
import { missingBefore } from '../clients/network/order';
import { runClients } from '../clients/run';
import { deliver } from './deliver';
import { rejectConnection, withholdMessage } from './links';
import type { Message } from '../protocol';
import type { Sim } from '../sim';
import { brokerState, isAlive, type KafkaState } from '../state';
import { nextTimer } from './next-timer';
import { loseOldestAbandoned } from './outage';
import { timersOf, type Timer } from './running-timers';
import { fire } from './timers';

/** Whether the process at this endpoint is paused, in which case its messages wait. */
export function isPaused(state: KafkaState, node: EndPoint): boolean {
  if (node === 'client') return false;
  if (node === 'controller') return state.controller.process === 'paused';
  return brokerState(state, node).process === 'paused';
}

function isDown(state: KafkaState, node: EndPoint): boolean {
  if (node === 'client') return false;
  if (node === 'controller') return state.controller.process === 'crashed';
  return !isAlive(brokerState(state, node));
}

function isHeldUp(state: KafkaState, { from, to }: Pick<Message, 'from' | 'to'>): boolean {
  return isPaused(state, to) || (state.links.length > 0 && holdsMessages(linkOf(state, from, to)));
}

const messageName = ({ content, to }: Message): string => `${content.kind}@${to}`;
const timerName = ({ name, node }: Timer): string => `${name}@${node}`;

/** The messages and timers that are due by `toMs`. Unlike a message's id, such a name means the same in a run with other settings. */
export function namesDue(state: KafkaState, toMs = state.nowMs): readonly string[] {
  const isDue = ({ dueMs }: { dueMs: Ms | null }): boolean => dueMs !== null && dueMs <= toMs;
  const messages = state.inFlight
    .filter((queue) => !isHeldUp(state, queue))
    .flatMap((queue) => itemsOf(queue.messages).filter(isDue));
  return [...messages.map(messageName), ...timersOf(state).filter(isDue).map(timerName)];
}

/** The next message that is due by `untilMs`. At the same time, messages arrive in the order sent. */
function nextMessage(state: KafkaState, untilMs: Ms): Message | null {
  let message: Message | null = null;
  let dueMs = untilMs + 1;
  for (const { messages } of state.inFlight) {
    const candidate = messages.summary?.next ?? null;
    if (candidate === null || candidate.dueMs === null || candidate.dueMs > dueMs) continue;
    if (candidate.dueMs === dueMs && (message === null || message.id < candidate.id)) continue;
    if (isHeldUp(state, candidate)) continue;
    message = candidate;
    ({ dueMs } = candidate);
  }
  return message;
}

function fireInScope(sim: Sim, timer: Timer): void {
  if (timer.partition === undefined) fire(sim, timer);
  else {
    sim.inPartition(timer.partition, () => {
      fire(sim, timer);
    });
  }
}

/**
 * Handles the next message, timer or deadline of a client that is due by `toMs`. At the same time, they come in that
 * order. Returns false if there is none, or if handling it would leave fewer due at `toMs` than `leaves` names.
 */
export function happenNext(sim: Sim, toMs: Ms, leaves?: readonly string[]): boolean {
  const { state } = sim;
  const message = nextMessage(state, toMs);
  const timer = nextTimer(state);
  const messageMs = message?.dueMs ?? Infinity;
  const timerMs = timer?.dueMs ?? Infinity;
  const dueMs = Math.min(messageMs, timerMs, state.clients?.wakeMs ?? Infinity);
  if (dueMs > toMs) return false;
  if (leaves !== undefined && Math.max(dueMs, state.nowMs) === toMs) {
    const name =
      message !== null && messageMs === dueMs
        ? messageName(message)
        : timer !== null && timerMs === dueMs && timerName(timer);
    const countIn = (names: readonly string[]) => names.filter((each) => each === name).length;
    if (countIn(leaves) > 0 && countIn(namesDue(state, toMs)) <= countIn(leaves)) return false;
  }
  if (dueMs > state.nowMs) sim.setClock(dueMs);
  if (message !== null && messageMs === dueMs) arrive(sim, message);
  else if (timer !== null && timerMs === dueMs) fireInScope(sim, timer);
  runClients(sim);
  if (state.links.length > 0) loseOldestAbandoned(sim);
  sim.countHandled();
  return true;
}

/**
 * Handles everything that is due by `toMs`, in order, and sets the clock to that time. At `toMs` itself, at most
 * `stopAfter` messages and timers are handled, and none from the first that `leaves` names. The rest stay due.
 */
export function passTime(
  sim: Sim,
  toMs: Ms,
  stopAfter = Infinity,
  leaves?: readonly string[],
): void {
  const fromMs = (sim.resumedFrom ?? sim.state).nowMs;
  for (let left = stopAfter; left > 0;) {
    // A later part would not know how many are left.
    if (left === stopAfter && sim.suspend()) return;
    if (!happenNext(sim, toMs, leaves)) break;
    if (sim.nowMs === toMs) left -= 1;
  }
  sim.setClock(toMs);
  sim.emit({ type: 'ClockAdvanced', fromMs, toMs }, because('0.4'));
}

/** Delivers a message, unless its receiver is down or still lacks an earlier message of its connection. */
export function arrive(sim: Sim, message: Message): void {
  if (isDown(sim.state, message.to)) {
    rejectConnection(sim, message);
    return;
  }
  const missing = missingBefore(sim.state, message);
  if (missing === null) sim.arrive(message, deliver);
  else withholdMessage(sim, message, missing);
}
