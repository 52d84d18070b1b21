/** The faults of the network, and their texts. This file has no geometry. */
import { groups } from 'd3';
import type { BrokerId, EndPoint } from '#core/ids';
import type { LinkView, FrameView } from '#core/view';
import { listed, nodeNamed } from '#i18n/words';
import t from '#texts/traffic';
import { seconds } from './replicas';

export interface Fault {
  readonly from: EndPoint;
  readonly to: EndPoint;
  readonly state: 'cut' | 'held' | 'slow';
  readonly oneWay: boolean;
  /** `owner` is the end that is considered cut off, and whose row shows the fault's note. `peer` is the other end. */
  readonly owner: EndPoint;
  readonly peer: EndPoint;
  readonly words: string;
}

export function faultsOf({ links }: FrameView): readonly Fault[] {
  // The end with more faulty links counts as cut off. A tie goes to the higher broker id, so that an election never moves the note.
  const blame = (end: EndPoint): number =>
    typeof end === 'number'
      ? links.filter(({ from, to }) => from === end || to === end).length + end / (end + 1)
      : -1;
  return links.flatMap((link, index): Fault[] => {
    const { from, to, delayMs } = link;
    const backAt = links.findIndex((other) => other.from === to && other.to === from);
    const back = links[backAt];
    const oneWay = back?.state !== link.state || back.delayMs !== delayMs;
    if (!oneWay && backAt < index) return [];
    const [owner, peer] = blame(from) > blame(to) ? [from, to] : [to, from];
    const state = link.state === 'open' ? 'slow' : link.state;
    return [{ from, to, owner, peer, oneWay, state, words: linkWords(link, oneWay) }];
  });
}

function linkWords({ state, delayMs }: LinkView, oneWay: boolean): string {
  if (state === 'open') return t().delayed(seconds(delayMs ?? 0));
  if (state !== 'cut') return t().messagesHeld;
  return oneWay ? t().messagesLost : t().disconnected;
}

/** The wordings of a broker's note about the network faults that cut it off, the longest first; empty without such faults. */
export function faultWordings(view: FrameView, brokerId: BrokerId): readonly (readonly string[])[] {
  const own = faultsOf(view).filter(({ owner }) => owner === brokerId);
  const kinds = groups(own, ({ words }) => words).slice(0, 2);
  if (kinds.length === 0) return [];
  const full = kinds.map(([words, faults]) => {
    const [first] = faults;
    if (faults.length === 1 && first?.oneWay === true)
      return t().faultOnTheWay(words, nodeNamed(first.from), nodeNamed(first.to));
    const peers = faults.map(({ peer }) => peer);
    if (first?.state !== 'cut' || first.oneWay)
      return t().faultWith(words, listed(peers.map(nodeNamed)));
    const isIsolated = view.brokers.every(
      ({ brokerId: id }) => id === brokerId || peers.includes(id),
    );
    return isIsolated && peers.includes('controller')
      ? t().isolated
      : t().disconnectedFrom(listed(peers.map(nodeNamed)));
  });
  const peers = listed([...new Set(own.map(({ peer }) => nodeNamed(peer)))]);
  const isUnreachable =
    kinds.length > 1 &&
    own.every(({ state, oneWay, from }) => state !== 'slow' && (!oneWay || from === brokerId));
  return [
    isUnreachable ? [t().cannotReach(peers)] : full,
    kinds.map(([words]) => words),
    kinds.slice(0, 1).map(([words]) => words),
    ...(own.some(({ state, oneWay }) => state === 'cut' && !oneWay) ? [[t().cutOff]] : []),
  ];
}

export function describeFault({ from, to, oneWay, words }: Fault): string {
  return (oneWay ? t().oneWayLink : t().link)(nodeNamed(from), nodeNamed(to), words);
}

export function isBetween(
  { from, to }: Pick<Fault, 'from' | 'to'>,
  ends: readonly EndPoint[],
): boolean {
  return ends.includes(from) && ends.includes(to);
}

export function hasFault({ links }: FrameView, ends: readonly EndPoint[]): boolean {
  return links.some((link) => isBetween(link, ends));
}

/** Whether a fault drops or holds the messages between two nodes. A mere delay does not count. */
export function isBlocked({ links }: FrameView, ends: readonly EndPoint[]): boolean {
  return links.some((link) => link.state !== 'open' && isBetween(link, ends));
}
