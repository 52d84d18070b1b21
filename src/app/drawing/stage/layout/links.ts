import type { EndPoint } from '../../../../core/ids';
import type { LinkView } from '../../../../core/view';
import { capitalized, nodeNamed } from '../../../../i18n/words';
import { bottomOf, middleOf, rightOf, type Point } from '../../../ui/layout/geometry';
import { traffic as t } from '../messages/traffic';
import type { LabelRequest } from './labels';
import { laneOf, type Lane, type StageLayout } from './layout';
import { seconds, type View } from './replicas';
import { arrowOf, pointOn, reversed, sCurve, type Arrow, type Curve } from './routes';

/** A connection with a fault, or a client's healthy connection to the leader. */
export interface LinkMark {
  readonly key: string;
  readonly from: EndPoint;
  readonly to: EndPoint;
  readonly state: 'open' | 'cut' | 'held' | 'slow';
  /** Only one direction is affected, and the arrowhead is drawn. */
  readonly oneWay: boolean;
  readonly arrow: Arrow;
  readonly ends: readonly Point[];
  readonly middle: Point;
  /** Where its words go, if `middle` can be beside the lane of a broker that has nothing to do with it. */
  readonly anchor?: Point;
  readonly words: string;
  readonly description: string;
}

function fromClient(lane: Lane, layout: StageLayout, card = layout.producer): Curve {
  const { box } = lane;
  if (layout.stacked) {
    const start = { x: card.x + 10, y: bottomOf(card) };
    const end = { x: box.x, y: middleOf(box) };
    return [start, { x: 4, y: start.y + 20 }, { x: 0, y: end.y }, end];
  }
  const y = middleOf(box) + (card === layout.producer ? -8 : 8);
  return sCurve({ x: rightOf(card), y: card.y + 56 }, { x: box.x - 11, y }, 'x');
}

/** From the lower-ranking end to the higher: client, brokers from the top, controller. */
function curveBetween(one: EndPoint, other: EndPoint, layout: StageLayout): Curve {
  const { stacked, cluster, controller } = layout;
  const [upper, lower] = [laneOf(layout, one), laneOf(layout, other)];
  if (upper !== undefined && lower !== undefined) {
    const distance = lower.index - upper.index;
    const x = rightOf(cluster) - (upper.details !== null && !stacked ? 0 : distance > 1 ? 40 : 70);
    const inset = Math.min(20, upper.box.height / 3);
    const start = { x, y: bottomOf(upper.box) - inset };
    const end = { x, y: lower.box.y + inset };
    const bulge = 10 * (distance - 1) + (distance > 1 ? 20 : 0);
    return [start, { ...start, x: x + bulge }, { ...end, x: x + bulge }, end];
  }
  if (lower !== undefined) return fromClient(lower, layout);
  const card = controller ?? cluster;
  if (upper === undefined)
    return sCurve({ x: card.x + 40, y: card.y - 34 }, { x: card.x + 40, y: card.y }, 'y');
  const y = upper.box.y + Math.min(20, upper.box.height / 2);
  if (!stacked)
    return sCurve(
      { x: rightOf(cluster), y },
      { x: card.x, y: card.y + 30 + 14 * upper.index },
      'x',
    );
  return sCurve({ x: rightOf(cluster), y }, { x: rightOf(cluster), y: card.y }, 'y');
}

function stateOf({ state }: LinkView): LinkMark['state'] {
  return state === 'open' ? 'slow' : state;
}

export function linkMarks({ links, partition }: View, layout: StageLayout): readonly LinkMark[] {
  const rank = (end: EndPoint): number =>
    laneOf(layout, end)?.index ?? (end === 'client' ? -1 : layout.lanes.length);
  // The end with more faulty links is the one that is cut off; of two equal ends, the follower.
  const blame = (end: EndPoint): number =>
    laneOf(layout, end) === undefined
      ? -1
      : links.filter(({ from, to }) => from === end || to === end).length +
        (end === partition.leader ? 0 : 0.5);
  const faults = links.flatMap((link): LinkMark[] => {
    const { from, to, delayMs } = link;
    const back = links.find((other) => other.from === to && other.to === from);
    const oneWay = back?.state !== link.state || back.delayMs !== delayMs;
    const isForwards = rank(from) < rank(to);
    if (!oneWay && !isForwards) return [];
    const curve = isForwards
      ? curveBetween(from, to, layout)
      : reversed(curveBetween(to, from, layout));
    const state = stateOf(link);
    const words =
      state === 'slow'
        ? t().delayed(seconds(delayMs ?? 0))
        : state === 'cut'
          ? t().disconnected
          : t().messagesHeld;
    const sentence = oneWay ? t().oneWayLink : t().link;
    const passesALane =
      ![from, to].includes('client') &&
      ([from, to].includes('controller') || Math.abs(rank(from) - rank(to)) > 1);
    return [
      {
        ...(passesALane && { anchor: curve[blame(from) > blame(to) ? 0 : 3] }),
        ...drawn(curve, back === undefined || !oneWay ? 0.5 : 0.25),
        key: `${from} ${to}`,
        from,
        to,
        state,
        oneWay,
        words: oneWay ? t().oneWay(words, String(from), String(to)) : words,
        description: sentence(nodeNamed(from), nodeNamed(to), words),
      },
    ];
  });
  const leader = laneOf(layout, partition.leader);
  if (leader === undefined || layout.stacked) return faults;
  const { brokerId } = leader;
  if (faults.some(({ from, to }) => [from, to].includes('client') && [from, to].includes(brokerId)))
    return faults;
  const healthy = (['producer', 'consumer'] as const).map((card): LinkMark => ({
    ...drawn(fromClient(leader, layout, layout[card]), 0.5),
    key: card,
    from: 'client',
    to: brokerId,
    state: 'open',
    oneWay: false,
    words: '',
    description: capitalized(t().link(nodeNamed('client'), nodeNamed(brokerId), t().connected)),
  }));
  return [...healthy, ...faults];
}

function drawn(curve: Curve, share: number): Pick<LinkMark, 'arrow' | 'ends' | 'middle'> {
  return { arrow: arrowOf(curve), ends: [curve[0], curve[3]], middle: pointOn(curve, share) };
}

/** Words beside the first link with each kind of fault; the others have the same sign. */
export function linkLabels(links: readonly LinkMark[]): readonly LabelRequest[] {
  return links
    .filter(
      ({ words }, index) =>
        words !== '' && links.findIndex((each) => each.words === words) === index,
    )
    .map(({ key, state, words, middle, anchor = middle, description }) => {
      const tone = state === 'cut' ? 'bad' : 'warn';
      return {
        key: `link ${key}`,
        testId: 'link-label',
        wordings: [[{ text: words, tone, bold: true }]],
        tone,
        look: 'note',
        tooltip: description,
        x: anchor.x - 16,
        align: 1,
        rows: [0, -20, 20].map((by) => anchor.y + by),
        within: { min: anchor.x - 260, max: anchor.x + 260 },
        optional: true,
      };
    });
}
