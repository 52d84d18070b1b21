/**
 * Messages in the cluster view. One about partitions travels once for each partition that it says something about.
 *
 * Records and dots keep to the gaps and the lanes, and shrink where those are narrow. The stage's placer finds room for
 * the labels. Messages that say the same share one label, and the others are dots.
 */
import { groups } from 'd3';
import { topicOfMessage } from '../../../../core/subject';
import type { MessageView } from '../../../../core/view';
import { endProgressOf } from '../../../../engine/playback/transition';
import { nodeNamed, series } from '../../../../i18n/words';
import type { FrameData } from '../../../../worker/protocol';
import type { Flight } from '../../../run/motion';
import { clamp, type Box } from '../../../ui/layout/geometry';
import { squeezed, wallsOf } from '../../stage/layout/aisles';
import { between } from '../../stage/layout/between';
import { emphasisOf, type Emphasis, type PassageEnd } from '../../stage/layout/emphasis';
import { chooseFlights, isProducers, type ChosenFlights } from '../../stage/layout/flights';
import { centerOf, intersects, textBox, type Text, type Tone } from '../../stage/layout/labels';
import {
  arrowOf,
  corridorOf,
  pathOf,
  pointAlong,
  type Arrow,
  type Path,
} from '../../stage/layout/paths';
import { placeMessages } from '../../stage/layout/placer';
import type { View } from '../../stage/layout/replicas';
import { traffic as t } from '../../stage/messages/traffic';
import { cluster } from '../messages/cluster';
import { hasConsumer } from './cards';
import { rowOf, type Grid } from './grid';
import { around, contentsOf, obstaclesOf } from './obstacles';
import { replicaOn } from './replicas';
import {
  cardToReplica,
  cardToRow,
  controllerToOperator,
  replicaToReplica,
  type CardName,
} from './routes';
import { clusterOf, type ClusterScene } from './scene';
import { DOT, labelShape, recordShape, wordingsOf, type Shape } from './token-shapes';

export interface Token {
  readonly key: string;
  /** Null for one that cannot be selected. */
  readonly messageId: number | null;
  /** Null once its records are in a log, and where only its arrow has room. */
  readonly shape: Shape | null;
  readonly tone: Tone;
  readonly state: 'moving' | 'held' | 'lost';
  readonly arrow: Arrow;
  readonly path: Path;
  /** The places that its label slides through, or its one place in a still; empty if it follows its path. */
  readonly run: readonly Box[];
  /** What it shrinks to get past. */
  readonly near: readonly Box[];
  /** Names the end of its arrow, if that is an operator and the name has room. */
  readonly operator: Text | null;
  /** Where it is at the start and at the end of the phase, as shares of the path. */
  readonly from: number;
  readonly to: number;
  readonly description: string;
}

interface Traffic {
  readonly frame: FrameData;
  /** The frame whose state `scene` shows. */
  readonly shown: FrameData;
  readonly phase: number;
  readonly emphasis: Emphasis;
  readonly coloursEpochs: boolean;
  /** The ways of the crowns that travel meanwhile. */
  readonly handovers: readonly Path[];
  readonly grid: Grid;
  readonly scene: ClusterScene;
}

/** A message, reduced to what it says about one partition. */
interface Part {
  readonly message: MessageView;
  readonly partition: number | null;
}

/** More labels than this cannot be read while they move. */
const LABELS_MAX = 2;
/** The most messages that a still keeps after they have arrived. */
const ARRIVALS_MAX = 3;

function hasCargo({ summary, records }: Pick<MessageView, 'summary' | 'records'>): boolean {
  return records.length > 0 && ['records', 'reply', 'answer'].includes(summary.says);
}

/** A fetch names every partition that two brokers share, and most of them have nothing to say. */
function partsOf(message: MessageView, changed: readonly number[]): readonly Part[] {
  const { parts = [] } = message;
  if (parts.length === 0) return [{ message, partition: null }];
  const telling = [
    parts.filter((part) => hasCargo(part) || !['fetchFrom', 'reply'].includes(part.summary.says)),
    parts.filter(({ partition }) => changed.includes(partition)),
    parts,
  ].find(({ length }) => length > 0);
  return (telling ?? []).map(({ partition, ...own }) => ({
    message: { ...message, ...own },
    partition,
  }));
}

function cardOf(message: MessageView, view: View): CardName {
  if (message.from === 'controller' || message.to === 'controller') return 'controller';
  const isOperators = message.client === undefined && topicOfMessage(message) === 'operator';
  return isOperators || isProducers(message, view) ? 'producer' : 'consumer';
}

/** The path of a part's arrow, and the longer one of its records, which begin and end in a log. */
function pathsOf({ message, partition }: Part, traffic: Traffic): { line: Path; path: Path } {
  const { grid, scene, shown } = traffic;
  const { from, to } = message;
  const column = scene.columns[partition ?? -1];
  const x = column?.lane ?? 0;
  const [sender, receiver] = [from, to].map((end) => replicaOn(column?.replicas ?? [], end));
  const lineOf = (): Path => {
    if (sender !== undefined && receiver !== undefined)
      return replicaToReplica(x, sender.box, receiver.box);
    if (typeof from === 'number' && typeof to === 'number') return [];
    const row = (rowOf(grid, from) ?? rowOf(grid, to))?.box;
    if (row === undefined) {
      const { path } = controllerToOperator(grid);
      return from === 'controller' ? path : path.toReversed();
    }
    const [card, replica] = [cardOf(message, shown.view), sender ?? receiver];
    // A hand-made read has no card to come from in a run without consumers.
    if (card === 'consumer' && !hasConsumer(shown)) return [];
    const outward =
      replica === undefined
        ? cardToRow(grid, card, row)
        : cardToReplica(grid, card, row, { x, y: replica.box.y });
    return typeof from === 'number' ? outward.toReversed() : outward;
  };
  const line = lineOf();
  if (!hasCargo(message) || line.length === 0) return { line, path: line };
  const start = sender === undefined ? [] : [sender.newest, { x, y: sender.newest.y }];
  const end = receiver === undefined ? [] : [{ x, y: receiver.next.y }, receiver.next];
  return { line, path: pathOf(...start, ...line, ...end) };
}

/** Two responses can arrive at once, and be stored in two frames. */
function hasLanded({ message, partition }: Part, { frame, shown }: Traffic): boolean {
  const offset = message.records[0]?.offset ?? null;
  const { replicas = [] } = clusterOf(shown).partitions[partition ?? -1] ?? {};
  const receiver = replicas.find(({ brokerId }) => brokerId === message.to);
  if (offset !== null && receiver !== undefined) return offset < receiver.endOffset;
  return (
    shown === frame || shown.passage?.subject.arrivals.some(({ id }) => id === message.id) === true
  );
}

/** A part on its way, before it has a shape and a place. */
interface Traveller extends Part {
  readonly flight: Flight;
  readonly wordings: readonly string[];
  /** It is not the subject, or it brings nothing. */
  readonly isQuiet: boolean;
}

function isWithOperator({ from, to }: MessageView): boolean {
  return typeof from !== 'number' && typeof to !== 'number';
}

/** An operator's request is one message, which has succeeded if it has for any partition. */
function asWhole(message: MessageView): MessageView {
  if (!isWithOperator(message)) return message;
  const { parts = [] } = message;
  const { summary } = parts.find((part) => part.summary.says !== 'error') ?? message;
  return { ...message, summary, parts: [] };
}

/** A still at one end of a lesson's motion, with its messages. */
function endAt(frame: FrameData): PassageEnd {
  const emphasis = emphasisOf({ frame, shown: frame, internals: [], isAtRest: true });
  const { shown } = flightsOf({
    frame,
    shown: frame,
    phase: frame.transition.phases.length,
    emphasis,
  });
  return { emphasis, marks: shown.map(({ message }) => `message ${message.id}`) };
}

/** The messages that the stage would show, without most of those that a still keeps after their arrival. */
function flightsOf(given: Pick<Traffic, 'frame' | 'shown' | 'phase' | 'emphasis'>): ChosenFlights {
  const { frame, phase, emphasis } = given;
  const { subject, transition, passage } = frame;
  const { view } = given.shown;
  const ends =
    emphasis.isPassing && passage !== undefined ? [passage.to, passage.from].map(endAt) : [];
  const arrivals = subject.arrivals.filter(({ kind }) => !kind.startsWith('ClientMetadata'));
  const { shown, faint } = chooseFlights({
    frame: { ...frame, subject: { ...subject, arrivals: arrivals.map(asWhole) } },
    flights: (transition.phases[phase] ?? transition).flights.map((flight) => ({
      ...flight,
      message: asWhole(flight.message),
    })),
    view,
    // The controller's card shows missing heartbeats, in place of the stage's standing arrows.
    emphasis: { ...emphasis, added: [], ends },
    arrivals: given.shown.passage?.subject.arrivals.map(asWhole) ?? [],
    internals: [],
  });
  // Every election makes the followers' fetches fail once, which would look like a fault of its own.
  if (emphasis.isPassing)
    return {
      shown: [...shown, ...faint.filter(({ message }) => message.kind !== 'FetchReply')],
      faint: [],
    };
  const arrived = shown.filter(({ progress, message }) => progress === 1 && message.id >= 0);
  const telling = arrived.filter(({ message }) => message.kind !== 'Metadata');
  const kept = telling.length > 0 ? telling.slice(-ARRIVALS_MAX) : arrived;
  const isLeftOut = (flight: Flight): boolean =>
    emphasis.isAtRest &&
    arrived.includes(flight) &&
    !kept.includes(flight) &&
    flight.message.id !== emphasis.selected;
  return { shown: shown.filter((flight) => !isLeftOut(flight)), faint };
}

/** Records come first, and all are drawn. Of other messages that say the same on one path, one is. */
function travellersOf(traffic: Traffic): readonly Traveller[] {
  const {
    frame,
    shown: { view },
  } = traffic;
  const { shown, faint } = flightsOf(traffic);
  const ahead = frame.passage === undefined ? [] : endAt(frame.passage.to).marks;
  // A shared label would otherwise go to the next of its messages, as each arrives.
  const losesLabel = ({ progress, message: { id, kind } }: Flight): boolean =>
    traffic.emphasis.isPassing &&
    (kind === 'Metadata' || (kind === 'Fetch' && progress === 1)) &&
    !ahead.includes(`message ${id}`);
  const routes = new Set<string>();
  return [...shown, ...faint]
    .flatMap((flight) =>
      partsOf(flight.message, clusterOf(frame).changed).flatMap((part): Traveller | [] => {
        const { message, partition } = part;
        const wordings = wordingsOf(message, view);
        const route = [message.from, message.to, partition, wordings[0], stateOf(flight)].join();
        if (routes.has(route) && !hasCargo(message)) return [];
        const isQuiet =
          losesLabel(flight) || faint.includes(flight) || wordings[0] === t().emptyFetchResponse;
        routes.add(route);
        return { ...part, flight, wordings, isQuiet };
      }),
    )
    .sort((a, b) => Number(hasCargo(b.message)) - Number(hasCargo(a.message)));
}

function stateOf({ lost, held }: Flight): Token['state'] {
  return lost ? 'lost' : held ? 'held' : 'moving';
}

function toneOf({ message: { summary }, flight }: Traveller): Tone {
  if (flight.lost || summary.says === 'error') return 'bad';
  return flight.held ? 'warn' : summary.says === 'appended' ? 'ok' : 'ink2';
}

/** The longest first. */
function labelsOf(traveller: Traveller): readonly Shape[] {
  const tone = toneOf(traveller);
  return traveller.wordings.map((text) =>
    labelShape({ text, tone: tone === 'ink2' ? 'ink' : tone, bold: true }),
  );
}

function describe({ message, partition, flight, wordings }: Traveller, frame: FrameData): string {
  const state = stateOf(flight);
  const content = [
    clusterOf(frame).partitions[partition ?? -1]?.name,
    wordings[0],
    state === 'moving' ? undefined : t()[state],
  ].filter((each) => each !== undefined);
  return t().message(message.kind, nodeNamed(message.from), nodeNamed(message.to), series(content));
}

function operatorName(grid: Grid, obstacles: readonly Box[]): Text | null {
  const name = { text: cluster().operator, bold: true, ...controllerToOperator(grid).name };
  return obstacles.some((box) => intersects(box, textBox(name))) ? null : name;
}

type Routed = Traveller & ReturnType<typeof pathsOf>;
type Look = Pick<Token, 'shape' | 'run'>;

/** The records that have not landed and the labels, of those that find room. */
function looksOf(
  routed: readonly Routed[],
  obstacles: readonly Box[],
  traffic: Traffic,
): ReadonlyMap<Routed, Look> {
  const { grid, emphasis, coloursEpochs } = traffic;
  const { isAtRest } = emphasis;
  const size = clamp(grid.replica.height - 38, { min: 23, max: grid.replica.lane >= 40 ? 44 : 36 });
  const carriers = routed.filter(({ message }) => hasCargo(message));
  const records = carriers.map((one) =>
    one.flight.progress === 1 && hasLanded(one, traffic)
      ? null
      : recordShape(one.message, { size, coloursEpochs }),
  );
  const alike = groups(
    routed.filter(({ message }) => !hasCargo(message)),
    ({ wordings, isQuiet }) => (isQuiet ? null : wordings[0]),
  )
    .sort(([one], [other]) => Number(one === null) - Number(other === null))
    .map(([words, members], rank) => {
      const isLabelled =
        words !== null && (rank < LABELS_MAX || (isAtRest && emphasis.use !== 'lesson'));
      return { members, labels: isLabelled ? members.slice(0, 1).flatMap(labelsOf) : [] };
    });
  const common = { shunned: [], slides: !isAtRest };
  const loads = carriers.map(({ path, flight }, index) => {
    const box = records[index]?.box;
    return box === undefined ? null : { path, size: box, share: flight.progress };
  });
  const [loaded, ...labelled] = placeMessages(
    [
      { ...common, paths: carriers.map(({ line }) => line), loads, sizes: [] },
      ...alike.map(({ members, labels }) => ({
        ...common,
        paths: members.map(({ line }) => line),
        loads: members.map(() => null),
        sizes: labels.map(({ box }) => box),
      })),
    ],
    { width: grid.width, height: grid.height, obstacles, isAtRest },
  );
  const looks = new Map<Routed, Look>();
  carriers.forEach((one, index) => {
    const [shape = null, box = null] = [records[index], loaded?.loadBoxes[index]];
    if (!isAtRest || box !== null) looks.set(one, { shape, run: box === null ? [] : [box] });
  });
  alike.forEach(({ members, labels }, index) => {
    const label = labelled[index]?.label;
    const bearer = members.find(({ line }) => line === label?.path);
    if (label && bearer)
      looks.set(bearer, {
        shape: labels[label.wording] ?? null,
        // It slides only as far as its place in a still.
        run: [...label.run.slice(0, label.run.indexOf(label.box)), label.box],
      });
  });
  return looks;
}

/** In a still, a message under way that has no label is a dot on a free part of its arrow. */
function restingDot({ line, flight }: Routed, taken: Box[]): Look {
  const box = [clamp(flight.progress, { min: 0.1, max: 0.9 }), 0.5, 0.3, 0.7, 0.9, 0]
    .map((share) => around(pointAlong(line, share), DOT.box.width / 2))
    .find((each) => !taken.some((other) => intersects(each, other)));
  if (box === undefined || flight.progress === 1) return { shape: null, run: [] };
  taken.push(box);
  return { shape: DOT, run: [box] };
}

/** The tokens of one phase of a transition, or of the frame at rest. */
export function tokensOf(traffic: Traffic): readonly Token[] {
  const { frame, shown, emphasis, handovers, grid, scene } = traffic;
  const routed = travellersOf(traffic)
    .map((traveller) => ({ ...traveller, ...pathsOf(traveller, traffic) }))
    .filter(({ line }) => line.length > 1);
  if (routed.length === 0) return [];
  const obstacles = [...obstaclesOf(scene), ...handovers.flatMap((path) => corridorOf(path, 24))];
  const operator = routed.some(({ message }) => isWithOperator(message))
    ? operatorName(grid, obstacles)
    : null;
  const named = operator === null ? [] : [textBox(operator)];
  const looks = looksOf(routed, [...obstacles, ...named], traffic);
  const contents = [...contentsOf(scene), ...named, ...wallsOf(grid)];
  const taken = [...contents, ...[...looks.values()].flatMap(({ run }) => run)];
  return routed
    .map((one): Token => {
      const { message, partition, flight, line, path } = one;
      const { shape, run } =
        looks.get(one) ??
        (emphasis.isAtRest || flight.progress === 1
          ? restingDot(one, taken)
          : { shape: DOT, run: [] });
      const swept = shape === null || run.length > 0 ? [] : corridorOf(path, shape.box.width / 2);
      return {
        key: `${message.id} ${partition}`,
        messageId: shown.view.messages.some(({ id }) => id === message.id) ? message.id : null,
        shape,
        tone: toneOf(one),
        state: stateOf(flight),
        arrow: arrowOf(line),
        path,
        run,
        near: contents.filter((box) => swept.some((stretch) => intersects(stretch, box))),
        operator: isWithOperator(message) ? operator : null,
        from: flight.progress,
        to: endProgressOf(flight),
        description: describe(one, frame),
      };
    })
    .sort(
      (one, other) => Number(one.shape?.kind === 'label') - Number(other.shape?.kind === 'label'),
    );
}

/** Where a token's shape is, and how large, when `share` of the phase has passed. */
export function placeOf(token: Token, { box }: Shape, share: number): Box {
  const { run, path, near } = token;
  const [way, size] = run[0] === undefined ? [path, box] : [run.map(centerOf), run[0]];
  return squeezed(pointAlong(way, between(token, share)), size, near);
}
