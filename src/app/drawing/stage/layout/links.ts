/**
 * Faults of the network. Each is a broken line with a sign, in the margins, for as long as it lasts.
 */
import { groups } from 'd3';
import type { BrokerId, EndPoint } from '../../../../core/ids';
import type { LinkView } from '../../../../core/view';
import { capitalized, listed, nodeNamed } from '../../../../i18n/words';
import type { FrameData } from '../../../../worker/protocol';
import { bottomOf, grow, rightOf, type Box, type Point } from '../../../ui/layout/geometry';
import { traffic as t } from '../messages/traffic';
import { recedes, type Emphasis } from './emphasis';
import { laneOf, type Lane, type StageLayout } from './layout';
import { arrowOf, pathOf, type Arrow, type Path } from './paths';
import { seconds, type View } from './replicas';
import { bracket, marginX, routeOf, type Ground } from './routes';

type State = 'open' | 'cut' | 'held' | 'slow';

/** A connection with a fault, or a client's healthy connection to the leader. */
export interface LinkMark {
  readonly key: string;
  readonly from: EndPoint;
  readonly to: EndPoint;
  readonly state: State;
  /** Only one direction is affected, and the arrowhead is drawn. */
  readonly oneWay: boolean;
  readonly arrow: Arrow;
  readonly sign: Point;
  /** The far end of the line. */
  readonly end: Point;
  readonly receded: boolean;
  readonly description: string;
}

export interface Fault extends Pick<LinkMark, 'from' | 'to' | 'state' | 'oneWay'> {
  /** The end that is cut off, and the other one. */
  readonly owner: EndPoint;
  readonly peer: EndPoint;
  readonly words: string;
}

export const SIGN_RADIUS = 9;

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

/** On a phone the margin is the messages' only route, so the signs are on the edge of the lanes. */
function linkX(layout: StageLayout): number {
  return layout.stacked ? rightOf(layout.cluster) : marginX(layout);
}

/** The height at which a lane's links begin: above its messages, and lower for each further kind of fault. */
function linkY({ box }: Lane, { stacked }: StageLayout, place = 0): number {
  return Math.min(box.y + (stacked ? 3 : 13) + place * (2 * SIGN_RADIUS + 3), bottomOf(box) + 4);
}

/** Between two brokers, the sign is in the gap beside the one that is cut off. Neighbours share that gap. */
function signBetween({ owner, peer, state }: Fault, { layout }: Ground): Point | undefined {
  const [one, other] = [laneOf(layout, owner), laneOf(layout, peer)];
  if (one === undefined || other === undefined) return undefined;
  const gapTop = other.index < one.index ? one.box.y - layout.gap : bottomOf(one.box);
  const y = gapTop + (layout.stacked ? 0 : layout.gap / 2);
  return { x: linkX(layout), y: state === 'cut' ? y : y - 2 * SIGN_RADIUS };
}

/** From the end that is cut off to the other one. */
function lineOf({ owner, peer }: Fault, place: number, { layout, cards }: Ground): Path {
  const lane = laneOf(layout, owner);
  const { controller, producer } = cards;
  const x = linkX(layout);
  if (lane === undefined) {
    const y = layout.stacked ? controller.y - 12 : controller.y + 14;
    return layout.stacked
      ? pathOf({ x, y }, { x, y: controller.y })
      : pathOf({ x: controller.x - 24, y }, { x: controller.x, y });
  }
  const sign = { x, y: linkY(lane, layout, place) };
  const other = laneOf(layout, peer);
  if (other !== undefined)
    return bracket({ x: rightOf(lane.box), y: linkY(lane, layout) }, x, {
      x: rightOf(other.box),
      y: linkY(other, layout),
    });
  if (layout.stacked)
    return pathOf(sign, { x, y: peer === 'client' ? bottomOf(producer) : controller.y });
  if (peer === 'controller')
    return bracket(sign, controller.x - 14, { x: controller.x, y: controller.y + 20 });
  const left = { x: lane.box.x - 24, y: sign.y + 6 };
  return bracket(left, left.x, { x: rightOf(producer), y: producer.y + 20 });
}

export function linkMarks(
  { view }: FrameData,
  ground: Ground,
  emphasis: Emphasis,
): readonly LinkMark[] {
  const faults = faultsOf(view);
  const marks = faults.map((fault): LinkMark => {
    const { from, to, owner, state, oneWay, words } = fault;
    const states = new Set(
      faults.flatMap((each) =>
        each.owner === owner && typeof each.peer !== 'number' ? each.state : [],
      ),
    );
    const line = lineOf(fault, [...states].indexOf(state), ground);
    const sign = signBetween(fault, ground) ?? line[0] ?? { x: 0, y: 0 };
    return {
      key: `${from} ${to}`,
      from,
      to,
      state,
      oneWay: oneWay && owner === from,
      arrow: arrowOf(line),
      sign,
      end: line.at(-1) ?? sign,
      receded: recedes(emphasis, 'network'),
      description: (oneWay ? t().oneWayLink : t().link)(nodeNamed(from), nodeNamed(to), words),
    };
  });
  return emphasis.use !== 'free play'
    ? marks
    : [
        ...healthyLinks(view, faults, ground).filter(
          ({ key }) => !emphasis.unusedCards.some((card) => card === key),
        ),
        ...marks,
      ];
}

/** The links with their lines interrupted at the labels and records of messages, as those messages' own arrows are. */
export function interrupted(
  links: readonly LinkMark[],
  ways: readonly { label: { box: Box } | null; cargoBox: Box | null; run: readonly Box[] }[],
): readonly LinkMark[] {
  if (links.every(({ state }) => state === 'open')) return links;
  const gaps = ways
    .flatMap(({ label, cargoBox, run }) => (run.length > 1 ? [] : [label?.box, cargoBox]))
    .flatMap((box) => (box ? grow(box, 2) : []));
  return links.map((link) => ({
    ...link,
    arrow: arrowOf(link.arrow.parts.flat(), gaps),
  }));
}

/** Each client's connection to the broker that it writes to or reads from. The user can click it to break it. */
function healthyLinks(view: View, faults: readonly Fault[], ground: Ground): readonly LinkMark[] {
  if (ground.layout.stacked) return [];
  return (['producer', 'consumer'] as const).flatMap((client): LinkMark | [] => {
    const known = view.clients?.[`${client}s`][0] ?? view.partition;
    const broker = 'readReplica' in known ? known.readReplica : known.leader;
    if (broker === null) return [];
    if (faults.some(({ owner, peer }) => owner === broker && peer === 'client')) return [];
    const path = routeOf({ from: 'client', to: broker, client, side: 0, isShared: false }, ground);
    const [start = { x: 0, y: 0 }] = path;
    return {
      key: client,
      from: 'client',
      to: broker,
      state: 'open',
      oneWay: false,
      arrow: arrowOf(path),
      sign: { x: start.x + 12, y: start.y },
      end: path.at(-1) ?? start,
      receded: true,
      description: capitalized(t().link(nodeNamed('client'), nodeNamed(broker), t().connected)),
    };
  });
}
