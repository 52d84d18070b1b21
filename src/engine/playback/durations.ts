import { rejectionOf } from '../../core/flight';
import type { Ms } from '../../core/ids';
import type { BrokerView, ClusterView, MessageView } from '../../core/view';

/** How long things take on screen. All results are playing time in ms at normal speed. */

/** A record's journey is four flights (produce, response, fetch, acknowledgement) and the changes that they cause. */
const FLIGHT_MS = 700;
/** A rejection's way back, long enough to read the name of the error. */
const REJECTION_MS = 1_600;
/** A message that is slower than this in cluster time is slower on screen too, by SLOWER_MS for every factor of ten. */
const USUAL_DELAY_MS = 2;
const SLOWER_MS = 300;
/** A wait takes WAIT_MS longer whenever it doubles, and never more than half of its cluster time. */
const WAIT_MS = 250;
const WAIT_UNIT_MS = 500;
const LIVE_FAST_FORWARD = 4;

/** A frame that changes nothing visible. */
export const UNSEEN_CHANGE_MS = 20;
const SMALL_CHANGE_MS = 140;
const MEDIUM_CHANGE_MS = 400;
const LARGE_CHANGE_MS = 800;

/** The whole way of a message. */
export function flightMs(message: MessageView): number {
  const delayMs = Math.max(USUAL_DELAY_MS, (message.dueMs ?? 0) - message.sentMs);
  const least = rejectionOf(message) === null ? FLIGHT_MS : REJECTION_MS;
  return Math.max(least, FLIGHT_MS + Math.round(SLOWER_MS * Math.log10(delayMs / USUAL_DELAY_MS)));
}

/** Cluster time in which only timers run. */
export function waitMs(clusterMs: Ms): number {
  return Math.min(clusterMs / 2, Math.round(WAIT_MS * Math.log2(1 + clusterMs / WAIT_UNIT_MS)));
}

/** The same in live play. It is proportional, so that a wait keeps its pace while it grows. */
export function liveWaitMs(clusterMs: Ms): number {
  return clusterMs / LIVE_FAST_FORWARD;
}

/** The playing time of a wait. */
export type WaitDuration = (clusterMs: Ms) => number;

/** The change from one state to the next: the more it matters, the longer. */
export function changeMs(before: ClusterView, after: ClusterView): number {
  const differs = (read: (view: ClusterView) => unknown): boolean =>
    JSON.stringify(read(before)) !== JSON.stringify(read(after));
  const isTruncated = after.brokers.some(
    ({ log }, index) => log.endOffset < (before.brokers[index]?.log.endOffset ?? 0),
  );
  if (isTruncated || differs(leadership)) return LARGE_CHANGE_MS;
  if (differs(leaderWatermarks) || differs(faultsAndProposals)) return MEDIUM_CHANGE_MS;
  return differs(offsets) ? SMALL_CHANGE_MS : UNSEEN_CHANGE_MS;
}

function leadership({ partition, brokers }: ClusterView): unknown {
  return [partition.leader, partition.isr, brokers.filter(leads).map((one) => one.internals?.isr)];
}

function faultsAndProposals({ partition, brokers, controller, links, settings }: ClusterView) {
  return [
    partition.leaderEpoch,
    settings.minInsyncReplicas,
    controller?.state,
    links,
    brokers.map(({ state, internals }) => [state, internals?.proposal]),
  ];
}

function leaderWatermarks({ partition, brokers }: ClusterView): unknown {
  return [partition.highWatermark, brokers.filter(leads).map((broker) => broker.highWatermark)];
}

function offsets({ brokers }: ClusterView): unknown {
  return brokers.map(({ log, highWatermark, believes, internals }) => [
    log.endOffset,
    highWatermark,
    believes,
    internals?.followers.map(({ logEndOffset }) => logEndOffset),
  ]);
}

function leads({ internals }: BrokerView): boolean {
  return internals?.role === 'leader';
}
