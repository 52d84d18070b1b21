/** The cards of the cluster view. The clients' are those of the stage, with each record's partition. */
import type { PartitionHealth } from '#core/partition-health';
import { splitPartitionName } from '#core/partition-name';
import { isOutpaced } from '#core/throttle-view';
import { silencesOf } from '#core/timeouts';
import type { FrameView } from '#core/view';
import { byteRate, capitalized, ended, paragraph } from '#i18n/words';
import type { FrameData, PartitionSummary } from '#worker/protocol/index';
import { clamp, type Box } from '../../../ui/layout/geometry';
import { withConsumers, withProducers } from '../../stage/layout/applications';
import {
  listCard,
  stripCard,
  type Card,
  type CardContent,
  type Row,
} from '../../stage/layout/cards';
import { consumerContent, plainRow, producerContent } from '../../stage/layout/clients';
import { controllerContent } from '../../stage/layout/controller';
import { linesHeight } from '../../stage/layout/controls';
import { describeControllerState } from '../../stage/layout/describe';
import type { Line } from '../../stage/layout/labels';
import { isDown, seconds } from '../../stage/layout/replicas';
import stage from '#texts/stage';
import { describeThrottle } from '../../stage/layout/throttle';
import cards from '#texts/cards';
import throttleWords from '#texts/throttle';
import t from '#texts/cluster';
import type { Grid } from './grid';
import { STATES } from './headings';
import { keyedList, keyedStrip, type KeyedCard, type KeyRoute } from './key-tags';

type Partitions = readonly PartitionSummary[];

interface CardsContext {
  readonly partitions: Partitions;
  readonly grid: Grid;
  readonly isAtRest: boolean;
}

/** In a card this wide, more records fit side by side than under one another. */
const STRIP_WIDTH = 330;

/** An outcome with its partition, which takes the place of the word after a plain success or failure. */
function outcomeIn(outcome: Line, partition: string | undefined): Line {
  if (partition === undefined) return outcome;
  const { text, tone } = outcome;
  if (text === cards().lost || text === cards().sentAndLost)
    return { ...outcome, text: t().outcomeIn(t().lost, partition) };
  if (tone === 'ok' || tone === 'bad')
    return { ...outcome, text: `${text.charAt(0)} ${partition}` };
  return { ...outcome, text: t().outcomeIn(text, partition) };
}

/** The hand-made requests to all partitions. */
function handMade(frame: FrameData, partitions: Partitions): CardContent {
  const requests = partitions.flatMap(({ name, produceRequests }) =>
    produceRequests.promises.map((produce) => ({ name, produce })),
  );
  const content = producerContent(frame, []);
  const waiting: Line = { text: cards().waiting, tone: 'warn', bold: true };
  return {
    ...content,
    rows: content.rows.map((row) => {
      const own = requests.find(({ produce }) => `${produce.request}` === row.key);
      if (own === undefined || row.value === undefined) return row;
      const outcome = own.produce.status === 'pending' ? waiting : row.value;
      return { ...row, value: outcomeIn(outcome, own.name) };
    }),
  };
}

/** The keys of the listed records, by their rows. A lesson about disks or preferred leaders does without them. */
function keyRoutes(
  { cluster, staging }: FrameData,
  partitions: Partitions,
): ReadonlyMap<string, KeyRoute> {
  const isAside = staging.lessonHighlights.some(
    (highlight) => highlight === 'logDirs' || highlight === 'replicaList',
  );
  const keys = isAside ? [] : (cluster?.keys ?? []).filter(({ id }) => id >= 0);
  return new Map(
    keys.map(({ key, id, partition }) => [
      `record-${id}`,
      { key, partition: partitions[partition]?.name ?? '' },
    ]),
  );
}

/** Where and how a producer will write, until it has a record to list. */
function settingRows({ clients }: FrameView, partitions: Partitions): readonly Row[] | null {
  const [producer] = clients?.producers ?? [];
  if (producer === undefined) return null;
  const topic = producer.topic ?? splitPartitionName(partitions[0]?.name ?? '')?.topic ?? '';
  return [
    plainRow('topic', t().writesTo, topic),
    plainRow('acks', 'acks', String(producer.settings['acks'])),
  ];
}

/** On the way between two stills, a card gets a row only if it has cause for it in one of them. */
function isInAStill(
  { passage }: FrameData,
  test: (view: FrameView) => boolean | undefined,
): boolean {
  return passage === undefined || [passage.from, passage.to].some(({ view }) => test(view));
}

function placed(content: CardContent, place: Box): Card {
  return place.width >= STRIP_WIDTH
    ? stripCard(content, place)
    : listCard(content, place, place.height > 80);
}

function producerCard(frame: FrameData, { partitions, grid, isAtRest }: CardsContext): KeyedCard {
  const { view, staging } = frame;
  const box = grid.producer;
  const requests = handMade(frame, partitions);
  const namesError = isInAStill(frame, ({ clients }) =>
    clients?.producers.some(
      ({ oldestPending, lastFailure }) =>
        oldestPending?.state === 'retrying' || lastFailure !== null,
    ),
  );
  const options = { namesError, event: isAtRest ? frame.event : null };
  const named = withProducers(requests, view, {
    ...options,
    outcomeIn: (outcome, index) => outcomeIn(outcome, partitions[index]?.name),
  });
  const isStrip = box.width >= STRIP_WIDTH;
  const routes =
    isStrip || box.height > 130 ? keyRoutes(frame, partitions) : new Map<string, KeyRoute>();
  const plain = routes.size === 0 ? [] : withProducers(requests, view, options).rows;
  // Why can explain a request only in its own partition, so the whole card is one target.
  const rows = named.rows.map((row) => ({
    ...(plain.find(({ key }) => key === row.key && routes.has(key)) ?? row),
    selection: undefined,
  }));
  const content = {
    ...named,
    subtitle: staging.use === 'lesson' ? null : named.subtitle,
    controlsHeight: linesHeight(grid.controls, grid.scale, grid.controls?.producer ?? 0),
    rows: named.priority === undefined ? (settingRows(view, partitions) ?? rows) : rows,
  };
  if (routes.size === 0) return placed(content, box);
  const sentences = Array.from(routes.values(), ({ key, partition }) =>
    t().keySelects(key, partition),
  );
  const description = paragraph([content.description, ...new Set(sentences)]);
  return (isStrip ? keyedStrip : keyedList)({ ...content, description }, routes, box);
}

function consumerOf(frame: FrameData, partitions: Partitions): CardContent {
  const read = new Set(frame.view.clients?.consumers.map(({ partition }) => partition));
  const only = read.size === 1 ? partitions.find((_, index) => read.has(index)) : undefined;
  return {
    ...withConsumers({ ...consumerContent(frame), rows: [] }, frame),
    ...(only !== undefined && { subtitle: { text: only.name, tone: 'ink2' } }),
  };
}

/** The throttled rate, with a warning if some new replica cannot catch up. */
function throttleRows(partitions: Partitions): readonly Row[] {
  const throttles = partitions.flatMap(({ throttle }) => throttle ?? []);
  const outpaced = throttles.find(isOutpaced);
  const throttle = outpaced ?? throttles[0];
  if (throttle === undefined) return [];
  const rate = byteRate(throttle.bytesPerSecond);
  const row = plainRow('throttle', throttleWords().throttle, rate, {
    tooltip: describeThrottle(throttle),
  });
  return [outpaced === undefined ? row : { ...row, notes: [{ text: t().outpaced, tone: 'warn' }] }];
}

/** The sessions of brokers that are down, and that the controller still counts as alive. */
function unnoticedRows({ controller, brokers, nowMs }: FrameView): readonly Row[] {
  if (controller?.state !== 'running') return [];
  const limitMs = controller.sessionTimeoutMs;
  return controller.brokers.flatMap(
    ({ brokerId, fenced, shuttingDown, sessionEndsMs }): Row | [] => {
      const isGone = brokers.some((broker) => broker.brokerId === brokerId && isDown(broker));
      if (!isGone || fenced || shuttingDown || sessionEndsMs === null) return [];
      const silenceMs = clamp(limitMs - (sessionEndsMs - nowMs), { min: 0, max: limitMs });
      const text = cards().noHeartbeat(
        stage().broker(brokerId),
        seconds(silenceMs),
        seconds(limitMs),
      );
      return {
        key: `session-${brokerId}`,
        name: { text, tone: 'warn' },
        bar: silenceMs / limitMs,
        tooltip: t().hasNotNoticedTooltip,
      };
    },
  );
}

function silenceRows(view: FrameData['view']): readonly Row[] {
  return silencesOf(view).map(({ brokerId, elapsedMs, limitMs }) => {
    const text = cards().noHeartbeat(
      stage().broker(brokerId),
      seconds(elapsedMs),
      seconds(limitMs),
    );
    return {
      key: `session-${brokerId}`,
      name: { text, tone: 'warn', bold: true },
      bar: elapsedMs / limitMs,
      tooltip: text,
    };
  });
}

function controllerOf(frame: FrameData, partitions: Partitions, grid: Grid): CardContent {
  const { view } = frame;
  const isStrip = grid.arrangement === 'stacked';
  const base = controllerContent(view, {
    internals: [],
    added: [],
    showsEpoch: false,
    compact: isStrip,
  });
  const count = (health: Exclude<PartitionHealth, 'healthy'>) => {
    const counted = partitions.filter((partition) =>
      health === 'underReplicated' ? partition.isUnderReplicated : partition.health === health,
    );
    const { length } = counted;
    const offline = counted.filter((each) => health !== 'offline' && each.health === 'offline');
    const notes: Line[] =
      offline.length === 0 ? [] : [{ text: t().includingOffline(offline.length), tone: 'ink2' }];
    const { sign, tone } = STATES[health === 'belowMinIsr' ? 'rejectsWrites' : health];
    const name = capitalized(t()[health]);
    const more = { tooltip: t()[`${health}Tooltip`], tone: length > 0 ? tone : 'ink' } as const;
    const row = plainRow(health, grid.heading.hasWords ? name : `${sign} ${name}`, length, more);
    return { row: { ...row, notes }, length, sentence: ended(cards().field(name, `${length}`)) };
  };
  const counts = [count('underReplicated'), count('belowMinIsr'), count('offline')];
  const total = plainRow('partitions', t().partitions, partitions.length);
  const unnoticed = unnoticedRows(view);
  const countdowns = [
    ...unnoticed,
    ...silenceRows(view).filter(({ key }) => !unnoticed.some((row) => row.key === key)),
  ];
  const belief = unnoticed.slice(0, 1).map(({ tooltip }): Row => ({
    key: 'unnoticed',
    name: { text: t().hasNotNoticed, tone: 'warn', bold: true, size: 16 },
    tooltip,
  }));
  const namesFenced = isInAStill(frame, ({ controller }) =>
    controller?.brokers.some((each) => each.fenced),
  );
  const fenced = base.rows.filter(({ key }) => key === 'fenced' && namesFenced);
  const voters = base.rows.filter(({ key }) => key === 'voters');
  const troubles = counts.flatMap(({ row, length }) => (length > 0 ? row : [])).reverse();
  const throttle = throttleRows(partitions);
  const all = [
    total,
    ...counts.map(({ row }) => row),
    ...fenced,
    ...throttle,
    ...belief,
    ...countdowns,
    ...voters,
  ];
  const urgent = [
    ...countdowns.slice(0, 1),
    ...belief,
    ...troubles,
    ...throttle,
    ...countdowns.slice(1),
    ...voters,
  ];
  const byPriority = [...new Set([...urgent, ...fenced, ...all])];
  return {
    ...base,
    subtitle:
      view.controller?.state === 'running' ? { text: t().believes, tone: 'ink2' } : base.subtitle,
    description: paragraph([
      describeControllerState(view),
      ...counts.map(({ sentence }) => sentence),
      ...[...belief, ...countdowns].map(({ name }) => ended(name.text)),
    ]),
    rows: isStrip && throttle.length + countdowns.length > 0 ? urgent : all,
    priority: byPriority.map(({ key }) => key),
    controlsHeight: linesHeight(grid.controls, grid.scale, grid.controls?.controller ?? 0),
  };
}

/** `frame` has the clients of all partitions. */
export function cardsOf(frame: FrameData, given: CardsContext): readonly KeyedCard[] {
  const { partitions, grid } = given;
  const { arrangement, controller: box } = grid;
  if (arrangement === 'bare') return [];
  const list = (content: CardContent, place: Box): Card => ({
    ...placed(content, place),
    ...(content.rows.some(({ key }) => key === 'unnoticed') && { outline: 'warn' }),
  });
  const clients = [
    ...(frame.staging.unusedCards.includes('producer') ? [] : [producerCard(frame, given)]),
    ...(hasConsumer(frame) ? [list(consumerOf(frame, partitions), grid.consumer)] : []),
  ];
  const content = controllerOf(frame, partitions, grid);
  if (arrangement !== 'stacked') return [...clients, list(content, box)];
  const strip = list(content, { ...box, width: box.width - grid.legendRoom });
  return [...clients, { ...strip, box: { ...strip.box, width: box.width } }];
}

export function hasConsumer({ view }: FrameData): boolean {
  return (view.clients?.consumers.length ?? 0) > 0;
}
