import type { StepNumber } from '../../../../../core/ids';
import type { TrackedProduce } from '../../../../../core/view';
import type { FrameData } from '../../../../../worker/protocol';
import { shortenValue } from '../shorten-value';
import { rightOf, type Box, type Point } from '../../../../ui/layout/geometry';
import { shortenText, textWidth } from '../../../../ui/layout/text';
import type { FocusTarget } from './focus';
import type { KafkaLayout } from './layout';
import { describeOutcome, valuesOf, type OutcomeText } from './produce-request-text';
import { kafkaStage as t } from '../../messages/kafka-stage';

/** The promise ledger: a row for each produce request, in the order of sending. */
export interface ProduceRequestsMark {
  readonly box: Box;
  readonly title: Point & { readonly text: string };
  /** Names of the columns; none where there is no row. */
  readonly heads: readonly (Point & { readonly text: string; readonly anchor: 'start' | 'end' })[];
  readonly rows: readonly ProduceRow[];
  /** What is not drawn: `+ 3 earlier`; null when all is. */
  readonly more: (Point & { readonly text: string }) | null;
}

/** One produce request. */
export interface ProduceRow {
  readonly request: StepNumber;
  /** Where it begins, downwards; its parts are placed from there, so that a row that moves is only moved. */
  readonly top: number;
  readonly box: Box;
  readonly value: Point & { readonly text: string };
  /** The value where it is cut. */
  readonly whole: string | null;
  readonly acks: Point & { readonly text: string };
  /** Broker that it was sent to; null where there is no room. */
  readonly to: (Point & { readonly text: string }) | null;
  readonly outcome: Point & { readonly text: string };
  readonly second: (Point & { readonly text: string }) | null;
  readonly third: (Point & { readonly text: string }) | null;
  readonly tone: OutcomeText['tone'];
  /** Acknowledged, and not in the leader's log: a red bar. */
  readonly red: boolean;
  /** Struck: it is lost. */
  readonly lost: boolean;
  /** Nobody knows how it ends. */
  readonly open: boolean;
  /** The frame is about it, and it goes wrong. */
  readonly field: boolean;
  /** The frame is about it. */
  readonly current: boolean;
  readonly label: string;
}

/** With the lines under its row; `above` is 1 where the value is too long for its column and has a line of its own. */
type Written = OutcomeText & { readonly lines: readonly string[]; readonly above: 0 | 1 };

const ROW = 19;
const SECOND = 14;
const HEAD = 40;
const MORE = 16;

/** The ledger at the left of a desk's stage. */
export function produceRequestsMark(
  frame: FrameData,
  layout: KafkaLayout,
  focus: readonly FocusTarget[],
): ProduceRequestsMark {
  const { ledger } = frame;
  const k = layout.scale;
  const { promises: place } = layout;
  const told = ledger.promises.map((promise) => ({
    promise,
    said: written(describeOutcome(promise, frame), valuesOf(promise), layout),
  }));
  const heightOf = ({ said }: { said: Written }): number =>
    (ROW + (said.above + said.lines.length) * SECOND) * k;
  const room = place.height - (HEAD + 8) * k;
  const all = told.reduce((sum, each) => sum + heightOf(each), 0) <= room;
  const enough = all && told.length === ledger.total;
  const shown = enough ? told : chosen(told, room - MORE * k, heightOf);
  const more = ledger.total - shown.length;
  let y = place.y + HEAD * k + (more > 0 ? MORE * k : 0);
  const rows = shown.map((each) => {
    const box = rowBox(place, k, heightOf(each));
    const top = y;
    y += box.height;
    return promiseRow(each.promise, each.said, { top, box, k, frame, focus });
  });
  const x = place.x + 8 * k;
  const height = Math.min(place.height, Math.max(y - place.y + 6 * k, 62 * k));
  return {
    box: { ...place, height },
    title: { x, y: place.y + 18 * k, text: t().promises },
    heads: rows.length === 0 ? [] : headsOf(place, k),
    rows,
    more: moreOf(frame, shown, { x, y: place.y + (HEAD + 11) * k }),
  };
}

function headsOf(place: Box, k: number): ProduceRequestsMark['heads'] {
  const y = place.y + 34 * k;
  const { acksX, toX, right } = columns(rowBox(place, k), k);
  const last = [t().offset2, t().at].find(
    (text) => right - textWidth(text, { size: 11 * k }) > toX + 15 * k,
  );
  return [
    // Over the middle of what stands below, where the next column is near.
    { x: toX - acksX < 32 * k ? acksX - 3 * k : acksX, y, text: 'acks', anchor: 'start' },
    { x: toX, y, text: t().to2, anchor: 'start' },
    ...(last === undefined ? [] : [{ x: right, y, text: last, anchor: 'end' as const }]),
  ];
}

function rowBox(place: Box, k: number, height = 0): Box {
  return { x: place.x + 2 * k, y: 0, width: place.width - 4 * k, height };
}

function columns(box: Box, k: number): { x: number; acksX: number; toX: number; right: number } {
  return {
    x: box.x + 6 * k,
    acksX: box.x + Math.max(box.width * 0.3, 29 * k),
    toX: box.x + Math.max(box.width * 0.58, 56.5 * k),
    right: rightOf(box) - 6 * k,
  };
}

function moreOf(
  { ledger }: FrameData,
  shown: readonly { promise: TrackedProduce }[],
  at: Point,
): ProduceRequestsMark['more'] {
  const more = ledger.total - shown.length;
  if (more <= 0) return null;
  const kept = new Set(shown.map(({ promise }) => promise.request));
  const newest = ledger.promises.slice(-shown.length);
  const earlier = newest.every(({ request }) => kept.has(request));
  return { ...at, text: `+ ${more} ${earlier ? t().earlier : t().others}` };
}

/** Those that fit: red and open ones first, then the newest; in the order of sending. */
function chosen<Each extends { promise: TrackedProduce; said: OutcomeText }>(
  told: readonly Each[],
  room: number,
  heightOf: (each: Each) => number,
): readonly Each[] {
  const urgent = ({ said }: Each): boolean => said.red || said.open;
  const newest = told.at(-1);
  const ordered = [
    ...(newest === undefined ? [] : [newest]),
    ...told.filter(urgent).toReversed(),
    ...told.filter((each) => !urgent(each)).toReversed(),
  ];
  const kept = new Set<Each>();
  let left = room;
  for (const each of ordered) {
    if (kept.has(each)) continue;
    left -= heightOf(each);
    if (left < 0 && kept.size > 0) break;
    kept.add(each);
  }
  return told.filter((each) => kept.has(each));
}

function promiseRow(
  promise: TrackedProduce,
  said: Written,
  {
    top,
    box,
    k,
    frame,
    focus,
  }: { top: number; box: Box; k: number; frame: FrameData; focus: readonly FocusTarget[] },
): ProduceRow {
  const valueY = box.y + 13.5 * k;
  const y = valueY + said.above * SECOND * k;
  const { x, acksX, toX, right } = columns(box, k);
  const mono = { size: 11 * k, mono: true, bold: true };
  const whole = valuesOf(promise);
  const text = shortenValue(whole, { room: right - x, font: mono }, () =>
    frame.ledger.promises.map(valuesOf),
  );
  const outcomeLeft = right - textWidth(said.outcome, mono);
  const to = promise.broker === null || outcomeLeft < toX + 10 * k ? null : `${promise.broker}`;
  const [second = null, third = null] = said.lines.map((line, index) => ({
    x,
    y: y + (index + 1) * SECOND * k,
    text: line,
  }));
  const { event } = frame;
  const { request } = promise;
  return {
    request,
    top,
    box,
    value: { x, y: valueY, text },
    whole: text === whole ? null : whole,
    acks: { x: acksX, y, text: promise.acks },
    to: to === null ? null : { x: toX, y, text: to },
    outcome: { x: right, y, text: said.outcome },
    second,
    third,
    tone: said.tone,
    red: said.red,
    lost: promise.status === 'lost',
    open: said.open,
    field: focus.some((each) => each.kind === 'promise' && each.request === request),
    current: 'request' in event && event.request === request,
    label: said.label,
  };
}

function written(said: OutcomeText, value: string, { promises, scale: k }: KafkaLayout): Written {
  const room = promises.width - 14 * k;
  const font = { size: 11 * k };
  const fits = (text: string): boolean => textWidth(text, { ...font, bold: said.red }) <= room;
  const wishes = said.split === undefined || said.second.some(fits) ? [said.second] : said.split;
  const lines = wishes
    .filter((texts) => texts.length > 0)
    .map((texts) => texts.find(fits) ?? shortenText(texts.at(-1) ?? '', { room, font }));
  const { x, acksX } = columns(rowBox(promises, k), k);
  const isLong = textWidth(value, { ...font, mono: true }) > acksX - x - 2 * k;
  return { ...said, lines, above: isLong ? 1 : 0 };
}
