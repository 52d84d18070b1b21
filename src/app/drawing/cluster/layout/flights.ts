/**
 * Messages in the cluster view. One about partitions travels once for each partition that it says something about.
 *
 * A token stops only where it covers no text: at the free place nearest to its progress. It takes the largest of its
 * shapes for which its path has such a place, down to a dot. Within a phase it moves evenly between two of these places.
 */
import { range } from 'd3';
import type { MessageView } from '../../../../core/view';
import { endProgressOf } from '../../../../engine/playback/transition';
import { nodeNamed, paragraph } from '../../../../i18n/words';
import type { FrameData } from '../../../../worker/protocol';
import type { Flight } from '../../../run/motion';
import { clamp, grow, type Box, type Point } from '../../../ui/layout/geometry';
import { between } from '../../stage/layout/between';
import type { Emphasis } from '../../stage/layout/emphasis';
import { chooseFlights, isMissingHeartbeat, isProducers } from '../../stage/layout/flights';
import {
  intersects,
  labelSize,
  textBox,
  widthOf,
  type Line,
  type Tone,
} from '../../stage/layout/labels';
import { cellText, type Cell } from '../../stage/layout/lanes';
import { SIGN_RADIUS } from '../../stage/layout/links';
import { wordsOf } from '../../stage/layout/message-words';
import {
  arrowOf,
  lengthOf,
  pathOf,
  pointAlong,
  type Arrow,
  type Path,
} from '../../stage/layout/paths';
import type { View } from '../../stage/layout/replicas';
import { traffic as t } from '../../stage/messages/traffic';
import { topicOfMessage } from '../../../../core/subject';
import { bandX, rowOf, type Grid } from './grid';
import { replicaOn } from './replicas';
import { cardToReplica, cardToRow, controllerToOperator, replicaToReplica } from './routes';
import { clusterOf, type ClusterScene } from './scene';

/** Each box is centred on the origin. */
export type Shape = { readonly box: Box } & (
  | { readonly kind: 'record'; readonly cell: Cell; readonly isBatch: boolean }
  | { readonly kind: 'label'; readonly line: Line }
  | { readonly kind: 'dot' }
);

export interface Token {
  readonly key: string;
  /** Null for one that cannot be selected. */
  readonly messageId: number | null;
  /** Null once its records are in a log. */
  readonly shape: Shape | null;
  readonly tone: Tone;
  readonly state: 'moving' | 'held' | 'lost';
  readonly arrow: Arrow;
  readonly path: Path;
  /** Where it is at the start and at the end of the phase, as shares of the path. */
  readonly from: number;
  readonly to: number;
  readonly description: string;
}

interface Traffic {
  readonly before: FrameData | null;
  readonly frame: FrameData;
  /** The frame whose state `scene` shows. */
  readonly shown: FrameData;
  readonly phase: number;
  readonly emphasis: Emphasis;
  readonly grid: Grid;
  readonly scene: ClusterScene;
}

/** A message, reduced to what it says about one partition. */
interface Part {
  readonly message: MessageView;
  readonly partition: number | null;
}

const DOT: Shape = { kind: 'dot', box: around({ x: 0, y: 0 }, 10, 10) };
/** The distance between two places that are tried. */
const STEP = 3;

function around({ x, y }: Point, width: number, height: number): Box {
  return { x: x - width / 2, y: y - height / 2, width, height };
}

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

/** The path of a part's arrow, and the longer one of its records, which begin and end in a log. */
function pathsOf({ message, partition }: Part, traffic: Traffic): { line: Path; path: Path } {
  const { grid, scene, shown } = traffic;
  const { from, to } = message;
  const column = scene.columns[partition ?? -1];
  const x = column === undefined ? 0 : bandX(grid, column.box);
  const [sender, receiver] = [from, to].map((end) => replicaOn(column?.replicas ?? [], end));
  const line = ((): Path => {
    if (sender !== undefined && receiver !== undefined)
      return replicaToReplica(x, sender.box, receiver.box);
    if (typeof from === 'number' && typeof to === 'number') return [];
    const row = (rowOf(grid, from) ?? rowOf(grid, to))?.box;
    const replica = sender ?? receiver;
    const client = isProducers(message, shown.view) ? 'producer' : 'consumer';
    const isOperators = message.client === undefined && topicOfMessage(message) === 'operator';
    const card =
      from === 'controller' || to === 'controller'
        ? 'controller'
        : isOperators
          ? 'producer'
          : client;
    const outward =
      row === undefined
        ? controllerToOperator(grid)
        : replica === undefined
          ? cardToRow(grid, card, row)
          : cardToReplica(grid, card, row, { x, y: replica.box.y });
    return typeof from === 'number' || (row === undefined && to === 'controller')
      ? outward.toReversed()
      : outward;
  })();
  if (!hasCargo(message) || line.length === 0) return { line, path: line };
  const start = sender === undefined ? [] : [sender.newest, { x, y: sender.newest.y }];
  const end = receiver === undefined ? [] : [{ x, y: receiver.next.y }, receiver.next];
  return { line, path: pathOf(...start, ...line, ...end) };
}

/** What a message says, in ever shorter words. */
function wordingsOf(message: MessageView, view: View): readonly string[] {
  const { kind, summary } = message;
  if (summary.says === 'metadata') return [t().newMetadata];
  if (summary.says === 'fetchFrom') return [t().fetch(summary.offset), kind];
  const [words = kind] = wordsOf(message, {
    view,
    isDetailed: false,
    showsSequences: false,
    isAboutEpochs: false,
    hasCargo: false,
    hasArrived: false,
    readNothing: false,
    count: 1,
  });
  if (summary.says === 'error') return [words, '✗'];
  return words.startsWith('✓') ? [words, '✓'] : [words];
}

function recordShape({ records, summary }: MessageView, size: number): Shape {
  const { value = null, leaderEpoch = null } = records.at(-1) ?? {};
  const width = clamp(widthOf({ text: value ?? 'null', mono: true }) + 8, { min: size, max: 64 });
  const box = around({ x: 0, y: 0 }, width, size);
  const cell = { box, ...cellText(value, { box }), epoch: leaderEpoch, corner: null };
  return { kind: 'record', box, cell, isBatch: 'count' in summary && summary.count > 1 };
}

function labelShape(line: Line): Shape {
  const { width, height } = labelSize([line], { padding: 3 });
  return { kind: 'label', box: around({ x: 0, y: 0 }, width, height), line };
}

function obstaclesOf({ rows, topics, columns, cards, links, hint }: ClusterScene): readonly Box[] {
  return [
    ...[
      ...rows.flatMap(({ texts }) => texts),
      ...topics.map(({ text }) => text),
      ...columns.flatMap(({ heading }) => heading),
      ...hint,
    ].map(textBox),
    ...rows.flatMap(({ badge }) => (badge === null ? [] : around(badge, 40, 40))),
    ...columns.flatMap(({ replicas }) => replicas.map(({ box }) => grow(box, -2))),
    ...cards.map(({ box }) => grow(box, -3)),
    ...links.map(({ sign }) => around(sign, 2 * SIGN_RADIUS, 2 * SIGN_RADIUS)),
  ];
}

export function boxAt({ box }: Shape, path: Path, share: number): Box {
  return around(pointAlong(path, share), box.width, box.height);
}

/** The share of a path, nearest to `wanted`, at which a shape covers nothing. */
function freeShare(
  shape: Shape,
  { path, wanted, taken, grid }: { path: Path; wanted: number; taken: readonly Box[]; grid: Grid },
): number | undefined {
  const steps = Math.ceil(lengthOf(path) / STEP);
  return range(steps + 1)
    .flatMap((step) => [wanted + step / steps, wanted - step / steps])
    .find((share) => {
      if (share < 0 || share > 1) return false;
      const box = boxAt(shape, path, share);
      const isInside =
        box.x >= 0 &&
        box.y >= 0 &&
        box.x + box.width <= grid.width &&
        box.y + box.height <= grid.height;
      return isInside && !taken.some((other) => intersects(box, other));
    });
}

function toneOf({ message: { summary }, lost, held }: Flight): Tone {
  if (lost || summary.says === 'error') return 'bad';
  return held ? 'warn' : summary.says === 'appended' ? 'ok' : 'ink2';
}

/** The tokens of one phase of a transition, or of the frame at rest. */
export function tokensOf(traffic: Traffic): readonly Token[] {
  const { before, frame, shown, phase, emphasis, grid, scene } = traffic;
  const { view } = shown;
  const { phases } = frame.transition;
  const { flights } = phases[phase] ?? frame.transition;
  const chosen = chooseFlights({ frame, view, flights, emphasis, internals: [] });
  const { changed, partitions } = clusterOf(frame);
  const travellers = [...chosen.shown, ...chosen.faint]
    .flatMap((flight) => partsOf(flight.message, changed).map((part) => ({ flight, part })))
    .sort((a, b) => Number(hasCargo(b.part.message)) - Number(hasCargo(a.part.message)));
  if (travellers.length === 0) return [];

  const obstacles = obstaclesOf(scene);
  const [takenAtStart, takenAtEnd] = [[...obstacles], [...obstacles]];
  const labelled = new Set<string>();
  const rowPitch = (grid.area.height + grid.gap) / grid.rows.length;
  const size = clamp(rowPitch - grid.replica.height, { min: 20, max: 30 });
  return travellers.flatMap(({ flight, part }): Token | [] => {
    const { message, partition } = part;
    const { line, path } = pathsOf(part, traffic);
    if (line.length < 2) return [];
    const [progress, endProgress] = [flight.progress, endProgressOf(flight)];
    const tone = toneOf({ ...flight, message });
    const state = flight.lost ? 'lost' : flight.held ? 'held' : 'moving';
    const wordings = isMissingHeartbeat(flight) ? [t().noHeartbeat] : wordingsOf(message, view);
    const [words = ''] = wordings;
    const name = partitions[partition ?? -1]?.name;
    const content = [name, words, state === 'moving' ? undefined : t()[state]];
    const common = {
      key: `${message.id} ${partition}`,
      messageId: view.messages.some(({ id }) => id === message.id) ? message.id : null,
      tone,
      state,
      arrow: arrowOf(line),
      path,
      description: t().message(
        message.kind,
        nodeNamed(message.from),
        nodeNamed(message.to),
        paragraph(content.filter((each) => each !== undefined)),
      ),
    } as const;
    const isRecord = hasCargo(message);
    if (isRecord && progress === 1 && shown === frame)
      return { ...common, shape: null, from: 1, to: 1 };

    // Messages with the same content share one label.
    const isQuiet = labelled.has(words) || chosen.faint.includes(flight);
    const shapes = isRecord
      ? [size, 20].map((each) => recordShape(message, each))
      : (isQuiet ? wordings.filter(({ length }) => length === 1) : wordings).map((text) =>
          labelShape({ text, tone: tone === 'ink2' ? 'ink' : tone, bold: true }),
        );
    const stop = (shape: Shape, wanted: number, taken: readonly Box[]): number | undefined =>
      isRecord && wanted === 1 ? 1 : freeShare(shape, { path, wanted, taken, grid });
    const shape = shapes.find((each) => stop(each, endProgress, takenAtEnd) !== undefined) ?? DOT;
    const to =
      stop(shape, endProgress, takenAtEnd) ?? stop(shape, endProgress, obstacles) ?? endProgress;
    const isNew =
      progress === 0 &&
      phase < phases.length &&
      before?.transition.flights.some((each) => each.message.id === message.id) !== true;
    const from = isNew
      ? 0
      : progress === endProgress
        ? to
        : (stop(shape, progress, takenAtStart) ?? progress);
    if (shape.kind === 'label') labelled.add(words);
    takenAtStart.push(boxAt(shape, path, from));
    takenAtEnd.push(boxAt(shape, path, to));
    return { ...common, shape, from, to };
  });
}

/** Where a token is when `share` of the phase has passed. */
export function placeOf(token: Token, share: number): Point {
  return pointAlong(token.path, between(token, share));
}
