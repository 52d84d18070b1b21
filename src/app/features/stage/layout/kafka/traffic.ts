import type { EndPoint, Ms } from '../../../../../core/ids';
import { brokerOf, type LinkView, type MessageView } from '../../../../../core/view';
import { isDelayed } from '../../../../../engine/is-delayed';
import type { Moment } from '../../../../run/moment';
import { between, clamp } from '../../../../ui/layout/geometry';
import { isBackgroundTraffic, isShown } from '../../../space-time/layout/message-words';
import type { View } from './registered';
import { kafkaStage as t } from '../../messages/kafka-stage';

/** Messages that are drawn as one: of one kind, between the same two, held up at the same place. */
export interface Traffic {
  readonly key: string;
  readonly message: MessageView;
  /** How many messages it stands for. */
  readonly count: number;
  /** Part of the way that is behind it, in [0, 1]; a held one stands in the middle. */
  readonly part: number;
  /** `lost`: it vanished in this frame without arriving. `arrived`: the answer that this frame is about. */
  readonly state: 'moving' | 'held' | 'waits' | 'lost' | 'arrived';
  /** Words that take the place of the message's own: the numbers of metadata records. Longest first. */
  readonly words: readonly string[] | null;
}

const ANSWERS = new Set<Moment['frame']['event']['type']>([
  'ProduceAcknowledged',
  'ProduceRejected',
  'ProduceFailed',
]);

/** Virtual time of a moment: between those of both frames while it moves. */
function nowOf({ before, frame, progress }: Moment): Ms {
  const to = frame.view.nowMs;
  return between({ from: before?.view.nowMs ?? to, to }, clamp(progress, { min: 0, max: 1 }));
}

/** What is on its way at a moment, oldest first, without routine that nothing holds up. */
export function trafficOf(moment: Moment): readonly Traffic[] {
  const { before, frame, progress } = moment;
  const now = nowOf(moment);
  const { view } = frame;
  const stay = new Set(view.messages.map(({ id }) => id));
  const gone = before?.view.messages.filter(({ id }) => !stay.has(id)) ?? [];
  const ended = [...lostOf(gone, moment), ...answerOf(gone, moment)];
  const arriving =
    progress < 1 ? gone.filter((each) => ended.every(({ message }) => message !== each)) : [];
  const single: Traffic[] = [];
  for (const message of arriving.concat(view.messages).sort((one, other) => one.id - other.id)) {
    // What arrives in this frame may be late in the middle of its motion, but nothing holds it up.
    const heldUp = (message.dueMs === null || stay.has(message.id)) && isDelayed(message, now);
    if (message.sentMs <= now && isShown(message, heldUp))
      single.push(traffic(message, { now, view, heldUp }));
  }
  return merge(single.concat(ended)).sort((one, other) => one.message.id - other.message.id);
}

/** Messages that vanished in this frame before their time, or at the door of a process that is down. */
function lostOf(gone: readonly MessageView[], { before, frame }: Moment): readonly Traffic[] {
  const { view } = frame;
  const { nowMs } = view;
  return gone.flatMap((message) => {
    const { id, dueMs, to } = message;
    if (isBackgroundTraffic(message)) return [];
    const byHand = delivers(before, id) || delivers(frame, id);
    const early = !byHand && (dueMs === null || dueMs > nowMs);
    if (!early && !isDown(view, to)) return [];
    const part = Math.max(0.15, partAt(message, nowMs));
    const words = metadataWords(message, view);
    return [{ key: `${id}`, message, count: 1, part, state: 'lost' as const, words }];
  });
}

/** Whether a frame tells that this message is delivered at once, whenever it was due. */
function delivers(frame: Moment['before'], id: number): boolean {
  const event = frame?.event;
  return event?.type === 'MessageChanged' && event.change === 'delivered' && event.message === id;
}

/** The answer that reaches a producer in this frame: it stays in the picture while the sentence speaks of it. */
function answerOf(
  gone: readonly MessageView[],
  { frame: { event, view }, progress }: Moment,
): readonly Traffic[] {
  if (progress < 1 || !ANSWERS.has(event.type)) return [];
  const message = gone.find(
    ({ kind, dueMs }) => kind === 'ProduceReply' && dueMs !== null && dueMs <= view.nowMs,
  );
  if (message === undefined) return [];
  return [{ key: `${message.id}`, message, count: 1, part: 1, state: 'arrived', words: null }];
}

function isDown(view: View, node: EndPoint): boolean {
  if (node === 'client') return false;
  if (node === 'controller') return view.controller?.state === 'crashed';
  const state = brokerOf(view, node)?.state;
  return state === 'crashed' || state === 'stopped';
}

/** The numbers of the records in a metadata message, as they stand in the stack; null for any other message. */
function metadataWords({ to, saying }: MessageView, view: View): readonly string[] | null {
  if (saying.says !== 'metadata' || typeof to !== 'number') return null;
  const { end } = saying;
  const from = brokerOf(view, to)?.internals?.metadataOffset ?? end;
  const last = end - 1;
  // A process that is down has forgotten how far it was.
  if (isDown(view, to)) return [t().to(last)];
  if (from >= last) return [t().record(last), `${last}`];
  return [t().records3(from, last), `${from}–${last}`, t().to(last)];
}

function traffic(
  message: MessageView,
  { now, view, heldUp }: { now: Ms; view: View; heldUp: boolean },
): Traffic {
  const { id, to, dueMs } = message;
  const isDue = dueMs !== null && dueMs <= now;
  const isHeld = dueMs === null || (isDue && isLinkHeld(view, message));
  // Just resumed, its receiver has not taken it yet.
  const waits = heldUp || (isDue && isPaused(view, to));
  const state = isHeld ? 'held' : waits ? 'waits' : 'moving';
  const words = metadataWords(message, view);
  return { key: `${id}`, message, count: 1, part: partAt(message, now), state, words };
}

function partAt({ sentMs, dueMs }: MessageView, now: Ms): number {
  if (dueMs === null) return 0.5;
  return dueMs <= sentMs ? 1 : clamp((now - sentMs) / (dueMs - sentMs), { min: 0, max: 1 });
}

function isLinkHeld({ links }: View, { from, to }: Pick<LinkView, 'from' | 'to'>): boolean {
  return links.some((link) => link.from === from && link.to === to && link.state === 'held');
}

function isPaused(view: View, node: EndPoint): boolean {
  if (node === 'client') return false;
  if (node === 'controller') return view.controller?.state === 'paused';
  return brokerOf(view, node)?.state === 'paused';
}

/** Metadata for one broker is one stack; what is held up at one place in one kind is one arrow with a count. */
function merge(all: readonly Traffic[]): Traffic[] {
  const alone: Traffic[] = [];
  const merged = new Map<string, Traffic>();
  for (const one of all) {
    const { kind, from, to } = one.message;
    // Each write is a promise of its own, and one arrow would show only the newest.
    const joins = kind === 'Metadata' || (one.state !== 'moving' && kind !== 'Produce');
    if (!joins) {
      alone.push(one);
      continue;
    }
    const key = `${kind} ${from} ${to} ${one.state}`;
    const known = merged.get(key);
    // The newest tells what they say together, the oldest how far they are.
    merged.set(
      key,
      known === undefined
        ? { ...one, key }
        : { ...known, message: one.message, words: one.words, count: known.count + 1 },
    );
  }
  return [...alone, ...merged.values()];
}

/** A link that is not simply open, both directions in one where they are the same. */
export interface LinkState {
  readonly key: string;
  readonly link: LinkView;
  readonly both: boolean;
}

/** Links that are cut, held or slower than configured. */
export function linkStates({ links }: View): readonly LinkState[] {
  const seen = new Set<LinkView>();
  return links.flatMap((link) => {
    if (seen.has(link)) return [];
    const back = links.find((other) => isLike(other, turned(link)));
    if (back !== undefined) seen.add(back);
    const key = `link ${link.from} ${link.to}`;
    return [{ key, link, both: back !== undefined }];
  });
}

/** Whether a link was as it is now in an earlier view, in each of its directions. */
export function wasUnchangedIn({ links }: View, { link, both }: LinkState): boolean {
  const has = (one: LinkView): boolean => links.some((other) => isLike(one, other));
  return has(link) && (!both || has(turned(link)));
}

function turned({ from, to, state, delayMs }: LinkView): LinkView {
  return { from: to, to: from, state, delayMs };
}

function isLike(one: LinkView, other: LinkView): boolean {
  const sameEnds = one.from === other.from && one.to === other.to;
  return sameEnds && one.state === other.state && one.delayMs === other.delayMs;
}
