/** Gives the chosen messages their words and their paths, once for each phase of a transition. placer.ts finds the room. */
import { greatest, groups, sort } from 'd3';
import type { EndPoint } from '../../../../core/ids';
import type { MessageView } from '../../../../core/view';
import { endProgressOf } from '../../../../engine/playback/transition';
import { messageNamed, nodeNamed } from '../../../../i18n/words';
import { labelText } from '../../../../models/kafka/narration/message-label';
import type { FrameData } from '../../../../worker/protocol';
import type { Flight } from '../../../run/motion';
import { grow, rightOf, type Box } from '../../../ui/layout/geometry';
import { traffic as t } from '../messages/traffic';
import { cargoOf, type Cargo } from './cargo';
import { isAbout, isInAStill, type Emphasis } from './emphasis';
import { chooseFlights, isAhead, isMissingHeartbeat, isProducers } from './flights';
import { labelSize, type Label, type Line, type Tone } from './labels';
import { wordsOf } from './message-words';
import { arrowOf, boxAround, lengthOf, pathUpTo, type Arrow, type Path } from './paths';
import {
  errorWordings,
  isBounce,
  rejectedBy,
  rejectionWords,
  silentRejections,
  type Rejected,
} from './rejections';
import { routeOf, type Ground, type Trip } from './routes';
import { placeMessages, type MessageGroup } from './placer';
import { labelPadding } from './watermarks';

/** One arrow: a message, or one direction of a rejection. */
export interface Way {
  readonly key: string;
  /** Null for a rejected request, which is no longer in flight. */
  readonly flight: Flight | null;
  readonly messageId: number | null;
  readonly path: Path;
  readonly arrow: Arrow;
  readonly tone: Tone;
  readonly isFaint: boolean;
  readonly cargo: Cargo | null;
  /** In a still, where its records are. */
  readonly cargoBox: Box | null;
  /** Only one of the messages with the same content has a label. */
  readonly label: Label | null;
  /** The place of the shared label, whichever message has it. */
  readonly labelBox: Box | null;
  /** The places that the label slides through. */
  readonly run: readonly Box[];
  /** The bar that a rejected request hits. */
  readonly bar: Box | null;
  readonly description: string;
}

export interface Traffic {
  readonly ways: readonly Way[];
  /** The words of the labels that found no room. */
  readonly unplaced: readonly string[];
  /** What a moving record or dot must not cover. */
  readonly solids: readonly Box[];
}

type Wordings = readonly (readonly Line[])[];

/** Arrows that share a label, before they have paths. */
interface Bundle {
  readonly members: readonly (Pick<Way, 'key' | 'flight' | 'messageId' | 'description'> &
    Pick<Trip, 'from' | 'to' | 'client'>)[];
  readonly testId: 'message-label' | 'rejection-request' | 'rejection-error';
  readonly tone: Tone;
  readonly wordings: Wordings;
  readonly hasCargo: boolean;
  readonly isFaint: boolean;
}

export interface TrafficContext {
  /** The frame that is being reached, and the one whose state is drawn. */
  readonly frame: FrameData;
  readonly shown: FrameData;
  readonly flights: readonly Flight[];
  readonly emphasis: Emphasis;
  readonly ground: Ground;
  /** What labels must avoid although it holds no text. */
  readonly lines: readonly Box[];
  /** Where other marks slide meanwhile. */
  readonly swept?: readonly Box[];
}

/** More than this at once would bury the picture. Further messages keep their arrows. */
const LABELS_MAX = { moving: 2, basic: 3, internals: 6 };
const REJECTIONS_MAX = { basic: 1, internals: 2 };

export function trafficOf(context: TrafficContext): Traffic {
  const { frame, shown, emphasis, ground } = context;
  const { internals } = ground.layout;
  const chosen = chooseFlights({
    ...context,
    view: shown.view,
    arrivals: shown.subject.arrivals,
    internals,
  });
  const bounces = chosen.shown.filter((flight) => isBounce(flight, frame));
  const rejections = rejectionBundles(bounces, context);
  const isRejected = ({ message, progress }: Flight): boolean =>
    progress === 1 &&
    bounces.some(({ message: { from, to } }) => from === message.to && to === message.from);
  // The log has grown to where the arrow of these records ended.
  const isStored = (flight: Flight): boolean =>
    !emphasis.isAtRest &&
    flight.message.kind === 'FetchReply' &&
    flight.message.records.length > 0 &&
    hasLanded(flight, context) &&
    !isAhead(flight.message, emphasis);
  const plain = chosen.shown.filter(
    (flight) => !bounces.includes(flight) && !isRejected(flight) && !isStored(flight),
  );
  const labelsMax =
    LABELS_MAX[emphasis.isComplete ? 'internals' : emphasis.isAtRest ? 'basic' : 'moving'];
  const bundles = [
    ...rejections,
    ...messageBundles(plain, context).map((bundle, index) =>
      index + rejections.length < labelsMax ? bundle : { ...bundle, wordings: [] },
    ),
    ...messageBundles(chosen.faint, context).map((bundle): Bundle => ({
      ...bundle,
      tone: 'ink2',
      wordings: [],
      hasCargo: false,
      isFaint: true,
    })),
  ];
  return bundles.length === 0
    ? { ways: [], unplaced: [], solids: [] }
    : placed(routed(bundles, context), context);
}

function messageBundles(flights: readonly Flight[], context: TrafficContext): readonly Bundle[] {
  const { shown, emphasis, ground } = context;
  const { view } = shown;
  // A label can stand for several messages, so that of a selected one says whose it is.
  const routeWords = ({ message: { id, from, to } }: Flight): readonly string[] =>
    id === emphasis.selected ? [t().route(nodeNamed(from), nodeNamed(to))] : [];
  const wordsFor = (flight: Flight, count: number): readonly string[] =>
    isMissingHeartbeat(flight)
      ? [t().noHeartbeat]
      : wordsOf(flight.message, {
          view,
          isDetailed: ground.layout.internals.includes('fetchTimers'),
          showsSequences: emphasis.added.includes('sequenceNumbers'),
          isAboutEpochs: isAbout(emphasis, 'leaderEpoch', 'truncation'),
          hasCargo: hasCargo(flight),
          hasArrived: isOver(flight),
          readNothing: shown.lastRead?.length === 0,
          count: flight.held || flight.lost ? 1 : count,
        });
  // Records that have arrived are in the log by now, so a still keeps only their path.
  const isOver = (flight: Flight): boolean =>
    flight.progress === 1 &&
    (emphasis.isAtRest || (isAhead(flight.message, emphasis) && hasLanded(flight, context)));
  const hasCargo = (flight: Flight): boolean =>
    flight.message.records.length > 0 && flight.message.kind !== 'ProduceReply' && !isOver(flight);
  // Messages that pile up on one path are drawn as one: the first that is held, or the newest metadata.
  const piles = groups(flights, ({ held, message: { id, kind, from, to } }) =>
    held || kind === 'Metadata' ? `${kind} ${from} ${to}` : `${id}`,
  ).flatMap(([, pile]) => {
    const flight = pile[0]?.message.kind === 'Metadata' ? pile.at(-1) : pile[0];
    return flight === undefined ? [] : { flight, depth: pile.length };
  });
  return groups(piles, ({ flight, depth }) =>
    [
      flight.held && depth,
      flight.lost,
      flight.message.kind,
      ...wordsFor(flight, 1),
      ...routeWords(flight),
    ].join(),
  ).flatMap(([, alike]): Bundle[] => {
    const [first] = alike;
    if (first === undefined) return [];
    const { flight, depth } = first;
    const { message, held, lost } = flight;
    const tone = toneOf(flight);
    const state = lost ? t().lost : held ? (depth > 1 ? t().heldMany(depth) : t().held) : null;
    const [name = '', ...more] = [...wordsFor(flight, alike.length), ...routeWords(flight)];
    const status: Line[] =
      state === null || isMissingHeartbeat(flight) ? [] : [{ text: state, tone, bold: true }];
    const title: Line = { text: name, tone, bold: true };
    // A single record needs no words as it leaves the producer, or where it only passes between two stills.
    const isPlain =
      hasCargo(flight) &&
      message.records.length === 1 &&
      (message.kind === 'Produce' ||
        !alike.some((each) => isInAStill(emphasis, `message ${each.flight.message.id}`)));
    const isDelivered = hasCargo(flight) && alike.every((each) => hasLanded(each.flight, context));
    // A shared label would otherwise go to the next of its messages, as each arrives.
    const isHandled =
      emphasis.isPassing &&
      ['fetchFrom', 'reply'].includes(message.summary.says) &&
      alike.every((each) => each.flight.progress === 1 && !isAhead(each.flight.message, emphasis));
    const isErrorName = /^[A-Z_]+$/.test(name);
    const wordings: Wordings = isErrorName
      ? errorWordings(name).map((lines) => [...lines, ...status])
      : [
          [title, ...more.map((text): Line => ({ text, tone: 'ink2' })), ...status],
          ...(more.length > 0 ? [[title, ...status]] : []),
          ...(name.includes(' ')
            ? [[...halves(name).map((text) => ({ ...title, text })), ...status]]
            : []),
        ];
    return [
      {
        members: alike.map(({ flight: each }) => ({
          key: `${each.message.id}`,
          flight: each,
          messageId: each.message.id,
          from: each.message.from,
          to: each.message.to,
          client: isProducers(each.message, view) ? 'producer' : 'consumer',
          description: describe(each.message),
        })),
        testId: 'message-label',
        tone,
        wordings:
          isHandled || isDelivered || (isPlain && more.length + status.length === 0)
            ? []
            : wordings,
        hasCargo: hasCargo(flight),
        isFaint: false,
      },
    ];
  });
}

/** A text broken at the space nearest to its middle. */
function halves(text: string): readonly string[] {
  const spaces = Array.from(text.matchAll(/ /g), ({ index }) => index);
  const at = greatest(spaces, (index) => -Math.abs(index - text.length / 2)) ?? text.length;
  return [text.slice(0, at), text.slice(at + 1)];
}

function toneOf({ message: { summary }, held, lost }: Flight): Tone {
  if (lost || summary.says === 'error') return 'bad';
  if (held) return 'warn';
  if (summary.says === 'appended') return 'ok';
  return ['metadata', 'reply', 'registeredIsr', 'alive'].includes(summary.says) ? 'accent' : 'ink';
}

function describe({ kind, from, to, summary }: MessageView): string {
  return t().message(messageNamed(kind), nodeNamed(from), nodeNamed(to), labelText(summary));
}

/** The error's bundle and then the request's, for each reason. The error matters more, so it gets its place first. */
function rejectionBundles(bounces: readonly Flight[], context: TrafficContext): readonly Bundle[] {
  const { frame, shown, emphasis } = context;
  const all: { rejected: Rejected; flight: Flight | null }[] = [
    ...bounces.map((flight) => ({ rejected: rejectedBy(flight, frame), flight })),
    ...(isAbout(emphasis, 'produce') ? silentRejections(shown.event) : []).map((rejected) => ({
      rejected,
      flight: null,
    })),
  ];
  const perExchange = new Map(
    all.map((each) => [[each.rejected.requester, each.rejected.receiver].join(), each]),
  );
  const byReason = groups(perExchange.values(), ({ rejected }) =>
    [rejected.receiver, rejected.error, rejected.request, rejected.leaderEpoch].join(),
  );
  return byReason
    .slice(-REJECTIONS_MAX[emphasis.isComplete ? 'internals' : 'basic'])
    .flatMap(([, alike]): Bundle[] => {
      const [first] = alike;
      if (first === undefined) return [];
      const words = rejectionWords(first.rejected, shown.view);
      const members = (isResponse: boolean): Bundle['members'] =>
        alike.map(({ rejected: { requester, receiver, client, messageId }, flight }) => ({
          key: `${isResponse ? 'error' : 'request'} ${requester} ${receiver}`,
          flight: isResponse ? flight : null,
          messageId,
          from: isResponse ? receiver : requester,
          to: isResponse ? requester : receiver,
          client,
          description: words.description,
        }));
      const common = { hasCargo: false, isFaint: false };
      return [
        {
          ...common,
          members: members(true),
          testId: 'rejection-error',
          tone: 'bad',
          wordings: words.error,
        },
        {
          ...common,
          members: members(false),
          testId: 'rejection-request',
          tone: 'ink',
          wordings: words.request,
        },
      ];
    });
}

/** Where a still has a message, which uses that place in flight too if it is free. */
function placeInAStill(key: string | undefined, { ends }: Emphasis) {
  return ends.flatMap(({ ways = [] }) => ways).find((way) => way.key === key);
}

interface RoutedBundle extends Bundle {
  readonly paths: readonly Path[];
}

function routed(
  bundles: readonly Bundle[],
  { ground, emphasis }: TrafficContext,
): readonly RoutedBundle[] {
  const all = bundles.flatMap(({ members, isFaint }) => (isFaint ? [] : members));
  const taken: Path[] = [];
  return bundles.map((bundle) => {
    const paths = bundle.members.map((member) => {
      const { from, to, client, flight } = member;
      const isOpposed = all.some(
        (other) => other.from === to && other.to === from && other.client === client,
      );
      const side = !isOpposed ? 0 : isRequest(from, flight) ? 1 : -1;
      // Metadata keeps its path as the other brokers receive theirs.
      const isShared = bundle.members.length > 1 || (bundle.isFaint && from === 'controller');
      const path = routeOf(
        {
          from,
          to,
          client,
          side,
          isShared,
          preferred: flight?.lost === true ? undefined : placeInAStill(member.key, emphasis)?.path,
          hasRecords:
            flight?.message.kind !== 'ProduceReply' && (flight?.message.records.length ?? 0) > 0,
        },
        ground,
        side === 0 ? taken : [],
      );
      return flight?.lost === true ? pathUpTo(path, lostShare(flight, path, ground)) : path;
    });
    taken.push(...paths);
    return { ...bundle, paths };
  });
}

function isRequest(from: EndPoint, flight: Flight | null): boolean {
  return from !== 'controller' && flight?.message.kind.endsWith('Reply') !== true;
}

/**
 * A message that is being lost gets as far as the end of its leg. A missing heartbeat stops before the middle of the
 * controller's lane, where the other brokers' arrows join.
 */
function lostShare(flight: Flight, path: Path, { layout }: Ground): number {
  const length = lengthOf(path);
  if (isMissingHeartbeat(flight)) {
    const halfLane = ((path.at(-1)?.x ?? 0) - rightOf(layout.cluster)) / 2;
    const reach = Math.min(lengthOf(path.slice(0, 2)), length - Math.max(24, halfLane)) - 16;
    return Math.max(12, reach) / length;
  }
  return Math.max(0.3, endProgressOf(flight));
}

/** The bar across the end of a rejected request, which reaches over to where the response starts. */
function barOf(request: Path, response: Path): Box {
  const [tip = { x: 0, y: 0 }, behind = tip] = request.toReversed();
  const [start = tip] = response;
  const isUpright = tip.y === behind.y;
  const line = boxAround([tip, isUpright ? { ...tip, y: start.y } : { ...tip, x: start.x }]);
  const [dx, dy] = isUpright ? [3, 8] : [4, 3];
  return {
    x: line.x - dx,
    y: line.y - dy,
    width: line.width + 2 * dx,
    height: line.height + 2 * dy,
  };
}

/** Whether the receiver has taken a message in. One that arrives together with another waits for its own frame. */
function hasLanded({ message, progress }: Flight, { shown }: TrafficContext): boolean {
  return progress === 1 && !shown.view.messages.some(({ id }) => id === message.id);
}

function groupOf(
  { members, paths, wordings, hasCargo, isFaint, testId }: RoutedBundle,
  loads: MessageGroup['loads'],
  { ground: { layout }, emphasis }: TrafficContext,
): MessageGroup {
  const ends = members.flatMap(({ from, to }) => [from, to]);
  const passesRows = !emphasis.isNamed && ends.every((end) => typeof end === 'number');
  // The label of a message in a still keeps its place.
  const stays =
    emphasis.isAtRest ||
    (emphasis.isPassing &&
      members.some(({ messageId }) => isInAStill(emphasis, `message ${messageId}`)));
  return {
    paths,
    loads,
    sizes: wordings.map((lines) => {
      const { width, height } = labelSize(lines, { padding: labelPadding(layout) + 3 });
      return { width: width + 6, height };
    }),
    // It would seem to be about a broker whose row it lies in.
    shunned: layout.lanes.flatMap(({ brokerId, box }) =>
      passesRows || ends.includes(brokerId) ? [] : [grow(box, -3)],
    ),
    slides: !stays && !hasCargo && testId === 'message-label',
    needsAllWords: testId === 'rejection-request',
    isFaint: isFaint && !emphasis.isAtRest,
    // It stays with the first message as others with the same content join.
    labelled: stays ? undefined : paths[0],
    fixedAt: placeInAStill(members[0]?.key, emphasis)?.label,
  };
}

function placed(bundles: readonly RoutedBundle[], context: TrafficContext): Traffic {
  const { ground, emphasis, lines } = context;
  const { layout } = ground;
  const bars = bundles.map(({ testId, paths }, index) =>
    testId === 'rejection-request'
      ? barOf(paths[0] ?? [], bundles[index - 1]?.paths[0] ?? [])
      : null,
  );
  const { swept = [] } = context;
  const cargoes = bundles.map(({ members, paths, hasCargo }) =>
    members.map(({ flight }, at) =>
      hasCargo && flight !== null && !hasLanded(flight, context)
        ? cargoOf(flight, paths[at] ?? [], context)
        : null,
    ),
  );
  const placements = placeMessages(
    bundles.map((bundle, index) => groupOf(bundle, cargoes[index] ?? [], context)),
    {
      width: layout.width,
      height: layout.height,
      isAtRest: emphasis.isAtRest,
      obstacles: [
        ...ground.obstacles,
        ...lines,
        ...swept,
        ...[layout.corner, ...bars].flatMap((box) => box ?? []),
      ],
    },
  );
  const unplaced = bundles.flatMap(({ wordings }, index) =>
    placements[index]?.label ? [] : (wordings[0]?.[0]?.text ?? []),
  );
  const ways = bundles.flatMap((bundle, index) => {
    const { members, paths, testId, tone, wordings, isFaint } = bundle;
    const { label: found = null, loadBoxes = [], gaps = [] } = placements[index] ?? {};
    return members.map(({ key, flight, messageId, description }, at): Way => {
      const path = paths[at] ?? [];
      const label: Label | null =
        found?.path === path
          ? {
              key,
              testId,
              box: found.box,
              lines: wordings[found.wording] ?? [],
              tone,
              look: 'message',
              tooltip: description,
            }
          : null;
      return {
        key,
        flight,
        messageId,
        path,
        arrow: arrowOf(
          testId === 'rejection-request' ? pathUpTo(path, 1 - 4 / lengthOf(path)) : path,
          gaps,
        ),
        tone,
        isFaint,
        cargo: cargoes[index]?.[at] ?? null,
        cargoBox: loadBoxes[at] ?? null,
        label,
        labelBox: found?.box ?? null,
        run: label === null ? [] : (found?.run ?? []),
        bar: at === 0 ? (bars[index] ?? null) : null,
        description,
      };
    });
  });
  // A selected message gets its room first, but keeps its place in the keyboard's order.
  return {
    ways: emphasis.selected === null ? ways : sort(ways, ({ messageId }) => messageId ?? 0),
    unplaced,
    solids: [...ground.solids, ...swept],
  };
}
