/** Faults of the network. Each is one sign on the path that is broken, where its messages stop. */
import { groups } from 'd3';
import { rightOf, type Point } from '../../../ui/layout/geometry';
import type { BrokerId, EndPoint } from '#core/ids';
import { silencesOf } from '#core/timeouts';
import type { LinkView } from '#core/view';
import { capitalized, listed, nodeNamed, paragraph } from '#i18n/words';
import { traffic as t } from '../messages/traffic';
import type { FetchPath } from './fetches';
import { boxAt, square } from './free-space';
import { portOf, type Backdrop } from './backdrop';
import { centerOf } from './labels';
import { bracket, pointAlong, type Path } from './paths';
import { seconds, type View } from './replicas';
import type { Tweened } from './tween';

/** A connection with a fault, a client's healthy one, or a broker's heartbeats. Its point is that of its sign. */
export interface LinkMark extends Point, Tweened {
  readonly key: string;
  readonly from: EndPoint;
  readonly to: EndPoint;
  readonly state: 'open' | 'cut' | 'held' | 'slow' | 'heartbeat';
  readonly line: Path;
  /** Present if only the messages to the right (1) or to the left (-1) are affected. */
  readonly direction?: number;
  readonly description: string;
}

export interface Fault extends Pick<LinkMark, 'from' | 'to' | 'state'> {
  readonly oneWay: boolean;
  /** The end that is cut off, and the other one. */
  readonly owner: EndPoint;
  readonly peer: EndPoint;
  readonly words: string;
}

export const SIGN_RADIUS = 10;

export function faultsOf({ links }: View): readonly Fault[] {
  // The end with more faulty links is the one that is cut off; of two equal ends, the later broker, so that no election moves the words.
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
    return [{ from, to, owner, peer, oneWay, state, words: wordsOf(link) }];
  });
}

function wordsOf({ state, delayMs }: LinkView): string {
  if (state === 'open') return t().delayed(seconds(delayMs ?? 0));
  return state === 'cut' ? t().disconnected : t().messagesHeld;
}

/** What a broker's row says about the faults that cut it off, in ever shorter words; none if there are none. */
export function faultWordings(view: View, brokerId: BrokerId): readonly (readonly string[])[] {
  const own = faultsOf(view).filter(({ owner }) => owner === brokerId);
  const kinds = groups(own, ({ words }) => words).slice(0, 2);
  if (kinds.length === 0) return [];
  const full = kinds.map(([words, faults]) => {
    const [first] = faults;
    if (faults.length === 1 && first?.oneWay === true)
      return t().faultOnTheWay(words, nodeNamed(first.from), nodeNamed(first.to));
    const peers = faults.map(({ peer }) => peer);
    if (first?.state !== 'cut') return t().faultWith(words, listed(peers.map(nodeNamed)));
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
    ...(own.some(({ state }) => state === 'cut') ? [[t().disconnectedShort]] : []),
  ];
}

export function describeFault({ from, to, oneWay, words }: Fault): string {
  return (oneWay ? t().oneWayLink : t().link)(nodeNamed(from), nodeNamed(to), words);
}

/** From a row or a card to another one, with the place for a sign near the first. */
function lineBetween(
  { owner, peer }: Pick<Fault, 'owner' | 'peer'>,
  backdrop: Backdrop,
): { line: Path; sign: Point } {
  const { stacked, cluster } = backdrop.layout;
  const [{ x, y }, end] = [
    portOf({ end: owner, peer }, backdrop),
    portOf({ end: peer, peer: owner }, backdrop),
  ];
  const to = { x: end.x, y: end.y };
  const margin = rightOf(cluster) + (stacked ? 14 : 24);
  if (typeof peer === 'number') {
    const line = bracket({ x, y }, margin, to);
    return { line, sign: pointAlong(line, 0.5) };
  }
  if (stacked)
    return { line: bracket({ x: rightOf(cluster), y }, margin, to), sign: { x: margin, y } };
  // In a narrow margin, the sign leaves the place in front of the controller's gate free.
  const isAtGate = peer === 'controller' && to.x - x < 190 && Math.abs(to.y - y) < 42;
  const sign = {
    x: x + Math.sign(to.x - x) * Math.min(24, Math.abs(to.x - x) / 3),
    y: isAtGate ? to.y + 42 : y,
  };
  return { line: [{ x, y }, sign, to], sign };
}

export function linkMarks(paths: readonly FetchPath[], backdrop: Backdrop): readonly LinkMark[] {
  const { view, emphasis, space } = backdrop;
  const faults = faultsOf(view).filter(
    ({ peer }) => peer !== 'controller' || !emphasis.withheld.includes('controller'),
  );
  const pathOf = ({ from, to }: Fault) =>
    paths.find(
      ({ requester, broker, sign }) =>
        sign !== null && [from, to].every((end) => end === requester || end === broker),
    );
  const signed = (mark: Omit<LinkMark, 'x' | 'y'>, sign: Point): LinkMark[] => {
    const placed = space.place([{ box: boxAt(sign, square(2 * SIGN_RADIUS + 2)) }]);
    return placed === null ? [] : [{ ...mark, ...centerOf(placed.box) }];
  };
  const marked = new Set(
    faults.flatMap((fault) => (pathOf(fault) || fault.peer === 'controller' ? fault.owner : [])),
  );
  const marks = groups(faults, ({ owner, peer }) => `${owner} ${peer}`).flatMap(([key, both]) => {
    const fault = both.find(({ state }) => state === 'cut') ?? both[0];
    if (fault === undefined) return [];
    const { from, to, state, owner, peer } = fault;
    const path = pathOf(fault);
    // Nothing travels between these two, and the broker is seen to be cut off already.
    if (path === undefined && typeof peer === 'number' && marked.size === marked.add(owner).size)
      return [];
    const { line, sign } = path ?? lineBetween(fault, backdrop);
    const direction =
      (from === (path?.requester ?? owner) ? 1 : -1) *
      Math.sign((sign?.x ?? 0) - (line[0]?.x ?? 0));
    const description = paragraph(both.map(describeFault));
    return sign === null
      ? []
      : signed(
          {
            key: `${key} ${line.length}`,
            from,
            to,
            state,
            line,
            description,
            ...(fault.oneWay && both.length === 1 && { direction }),
          },
          sign,
        );
  });
  const heartbeats = (emphasis.added.includes('heartbeats') ? beatingBrokers(view) : []).flatMap(
    (from) => {
      const { line, sign } = lineBetween({ owner: from, peer: 'controller' }, backdrop);
      const description = t().oneWayLink(nodeNamed(from), nodeNamed('controller'), t().heartbeat);
      return signed(
        { key: `heartbeat ${from}`, from, to: 'controller', state: 'heartbeat', line, description },
        sign,
      );
    },
  );
  return [...healthyLinks(faults, backdrop), ...marks, ...heartbeats];
}

/** Heartbeats are too frequent and too brief to be caught in flight, so each broker's are one sign. */
function beatingBrokers(view: View): readonly BrokerId[] {
  const silent = silencesOf(view).map(({ brokerId }) => brokerId);
  return view.brokers.flatMap(({ brokerId, state }) => {
    const isFaulty = view.links.some(({ from, to }) => from === brokerId && to === 'controller');
    return view.controller === null || state !== 'running' || isFaulty || silent.includes(brokerId)
      ? []
      : brokerId;
  });
}

/** The way of a proposal while it is pending, and the producer's connection where the user can click it to break it. */
function healthyLinks(faults: readonly Fault[], backdrop: Backdrop): readonly LinkMark[] {
  const { view, layout, emphasis } = backdrop;
  const { leader } = view.clients?.producers[0] ?? view.partition;
  const hasProducer =
    !layout.stacked && emphasis.use === 'free play' && !emphasis.unusedCards.includes('producer');
  const links = [
    ...(hasProducer && leader !== null
      ? [{ key: 'producer', owner: leader, peer: 'client' } as const]
      : []),
    ...view.brokers.flatMap(({ brokerId: owner, internals }) =>
      internals?.proposal && !emphasis.isOutcome && !emphasis.withheld.includes('alterPartition')
        ? ({ key: `proposal ${owner}`, owner, peer: 'controller' } as const)
        : [],
    ),
  ];
  return links
    .filter((link) => !faults.some(({ owner, peer }) => owner === link.owner && peer === link.peer))
    .map(({ key, owner, peer }) => {
      const { line, sign } = lineBetween({ owner, peer }, backdrop);
      const description = capitalized(t().link(nodeNamed(peer), nodeNamed(owner), t().connected));
      return { key, from: peer, to: owner, state: 'open', line, ...sign, description };
    });
}
