/**
 * A request is checked at a gate on its receiver. The two values that the rule compared come from the request and from the
 * receiver, and meet in large type. Then the gate opens, or the request bounces back with the name of the error.
 *
 *        (     0    <    1      )
 *        ( broker 1  controller )
 *        ( FENCED_LEADER_EPOCH  )
 *      [AlterPartition  <0>]   ┃ Controller  <1>
 */
import { endsOf, type Flight } from '#core/flight';
import type { EndPoint } from '#core/ids';
import { nodeNamed } from '#i18n/words';
import { operandName } from '#models/common/operand-name';
import { rightOf, type Box, type Point, type Size } from '../../../ui/layout/geometry';
import { wrapError } from '../../../ui/layout/text';
import cards from '#texts/cards';
import type { Backdrop } from './backdrop';
import { isAbout } from './emphasis';
import {
  centerOf,
  fitted,
  fontOf,
  LINE_HEIGHT,
  textBox,
  widthOf,
  type Line,
  type Text,
  type Tone,
} from './labels';
import { clientOf, isChecked, toneOf } from './message-words';
import type { Room } from './room';
import type { Rooms } from './rooms';
import { controllerPort } from './routes';
import type { Tweened } from './tween';

export interface Gate extends Point {
  readonly size: number;
  readonly isUpright: boolean;
}

/** A fetch or another request that has been given a position on the stage. */
export interface Placed<
  Mark = { readonly form?: string; readonly counted: number; readonly description: string },
> {
  readonly flight: Flight;
  readonly mark: Mark;
  readonly box: Box;
  /** The gate at which the receiver checks the request; null if there is no space for a gate. */
  readonly gate: Gate | null;
}

export interface GateMark extends Gate, Tweened {
  readonly key: string;
  /** How far the gate is open, from 0 (closed) to 1. */
  readonly open: number;
  readonly tone: Tone;
}

export interface ComparisonMark extends Tweened<{ texts: readonly Text[] }> {
  readonly key: string;
  readonly box: Box;
  readonly tone: Tone;
  /** In order: the request's value, the comparison sign, the receiver's value, the names of the two values, and the error. */
  readonly texts: readonly Text[];
  /** The key and the box of the request that is being checked. */
  readonly request: { readonly key: string; readonly box: Box };
  readonly isQuiet: boolean;
  readonly description: string;
}

const GATE_SIZE = { controller: 52, broker: 36 };
const PADDING = 7;

export function controllerGate(backdrop: Backdrop): Gate {
  const isUpright = !backdrop.layout.stacked;
  return { ...controllerPort(backdrop), size: GATE_SIZE.controller, isUpright };
}

/** A broker checks a client's request where the wire meets its row. */
export function brokerGate({ x, y }: Point, { layout }: Backdrop): Gate {
  const size = Math.min(GATE_SIZE.broker, layout.rows.logHeight - 12);
  return { x: x + (layout.stacked ? 1.5 : 0), y, size, isUpright: true };
}

/** The gates to draw. The controller's is always drawn, and a broker's only during a check. Requests at one position share a gate. */
export function gatesOf(requests: readonly Placed[], backdrop: Backdrop): readonly GateMark[] {
  const gates = new Map<string, GateMark>();
  const add = (key: string, gate: Gate, tone: Tone): void =>
    void gates.set(`${gate.x} ${gate.y}`, { ...gate, key, open: Number(tone === 'ok'), tone });
  if (backdrop.cards.some(({ name }) => name === 'controller'))
    add('controller', controllerGate(backdrop), 'ink');
  for (const { flight, gate } of requests.toReversed()) {
    const isAtController = endsOf(flight.message).receiver === 'controller';
    if (gate && isChecked(flight))
      add(isAtController ? 'controller' : flight.key, gate, toneOf(flight));
  }
  return [...gates.values()];
}

interface Form extends Size {
  /** The texts are positioned relative to the centre of the comparison. */
  readonly texts: readonly Text[];
}

interface Parts {
  readonly values: readonly [Line, Line];
  readonly sign: Line;
  readonly size: number;
  /** The name under each of the two values, such as "broker 1". */
  readonly owners: readonly Line[];
  /** Further lines, such as the error's name. They go under the values, or beside them with `isBeside`. */
  readonly words: readonly Line[];
  readonly isBeside?: boolean;
}

function formOf({ values, sign, size, owners, words, isBeside = false }: Parts): Form {
  const sized = values.map((value) => ({ ...value, size }));
  const half = Math.max(...sized.map(widthOf)) / 2;
  const [left = 0, right = 0] = [0, 1].map((side) =>
    Math.max(half, widthOf(owners[side] ?? { text: '' }) / 2),
  );
  const distance = Math.max(
    2 * half + 1.3 * size,
    left + right + (size > 24 ? 24 : size > 21 ? 14 : 8),
  );
  const valuesHeight = size * (values[0].shape ? 1.7 : 1.25) + 2;
  const own = {
    width: left + distance + right,
    height: valuesHeight + (owners.length > 0 ? LINE_HEIGHT : 0),
  };
  const text = { width: Math.max(0, ...words.map(widthOf)), height: words.length * LINE_HEIGHT };
  const apart = size > 24 && words.length > 0 ? 6 : 0;
  const padding = {
    x: size > 20 ? PADDING + (isBeside ? 5 : 0) : 5,
    y: isBeside ? (size > 20 ? 5 : 2) : size > 24 ? 12 : size > 20 ? PADDING : 4,
  };
  const width = isBeside ? own.width + PADDING + text.width : Math.max(own.width, text.width);
  const height = isBeside ? Math.max(own.height, text.height) : own.height + apart + text.height;
  const first = {
    x: (isBeside ? -width : -own.width) / 2 + left,
    y: (isBeside ? -own.height : -height) / 2 + valuesHeight / 2,
  };
  const wordsAt = isBeside
    ? { x: (width - text.width) / 2, y: -text.height / 2 }
    : { x: 0, y: height / 2 - text.height };
  const texts = [
    ...sized
      .toSpliced(1, 0, { ...sign, size: size + 2 })
      .map((line, place) => ({ ...line, ...first, x: first.x + (place * distance) / 2 })),
    ...owners.map((line, side) => ({
      ...line,
      x: first.x + side * distance,
      y: first.y + (valuesHeight + LINE_HEIGHT) / 2,
    })),
    ...words.map((line, place) => ({
      ...line,
      ...wordsAt,
      y: wordsAt.y + (place + 0.5) * LINE_HEIGHT,
    })),
  ];
  return { width: width + 2 * padding.x, height: height + 2 * padding.y, texts };
}

/** Wraps an error's name into lines that are at most `room` wide. */
export function errorLines(error: string, room: number): readonly string[] {
  return wrapError(error, { room, font: fontOf({ bold: true }) });
}

/** The possible layouts of a comparison in `room`, the most detailed first. The `bare` ones omit the names under the values. */
function formsOf(parts: Omit<Parts, 'size' | 'words'> & { error: string | null }, room: Size) {
  const { error, owners, sign } = parts;
  const inner = room.width - 2 * PADDING;
  const named = (width: number): Line[] =>
    error === null
      ? []
      : errorLines(error, width).map((text) => ({ text, tone: 'bad', bold: true }));
  const beside = (size: number, own: readonly Line[]): Form => {
    const { width } = formOf({ ...parts, size, owners: own, words: [] });
    return formOf({
      ...parts,
      size,
      owners: own,
      words: named(room.width - width - PADDING),
      isBeside: true,
    });
  };
  const listed = owners.map((line, side) =>
    fitted(
      { ...line, text: side === 0 ? line.text : `${sign.text} ${line.text}` },
      inner + PADDING - 2,
    ),
  );
  return {
    large: [28, 24, 21].flatMap((size) => [
      formOf({ ...parts, size, words: named(inner) }),
      beside(size, owners),
    ]),
    small: [
      formOf({ ...parts, size: 17, words: named(inner) }),
      beside(14, owners),
      formOf({ ...parts, size: 17, owners: [], words: [...listed, ...named(inner)] }),
    ],
    bare: [beside(14, []), formOf({ ...parts, size: 14, owners: [], words: named(inner) })],
  };
}

/**
 * Lays out the compared values of each check, in the receiver's row if they fit, or else in the stage's place for comparisons.
 * Requests with the same comparison share one mark.
 */
export function comparisonsOf(
  requests: readonly Placed[],
  rooms: Rooms,
  backdrop: Backdrop,
): readonly ComparisonMark[] {
  const { view, layout, emphasis, lanes } = backdrop;
  const said = new Set<string>();
  return requests.flatMap(({ flight, box: requestBox }) => {
    const { key, message, state, check } = flight;
    const { comparison = null, error = null } = check ?? {};
    if (!isChecked(flight) || comparison === null || (error === null && !emphasis.coloursEpochs))
      return [];
    const { left, right } = comparison;
    const tone = toneOf(flight);
    const relation = left.value === right.value ? '=' : left.value < right.value ? '<' : '>';
    const [leftName, rightName] = [operandName(left.name), operandName(right.name)];
    const description = `${leftName} ${left.value} ${relation} ${rightName} ${right.value}`;
    if (said.size === said.add(description).size) return [];

    const { requester, receiver } = endsOf(message);
    const isOfEpochs = error === null || error.endsWith('_LEADER_EPOCH');
    const isQuiet = error === null && !isAbout(emphasis, 'leaderEpoch');
    const nameOf = (end: EndPoint): string =>
      typeof end === 'number'
        ? nodeNamed(end)
        : cards()[end === 'client' ? clientOf(message, view) : end].toLowerCase();
    const names = isOfEpochs ? [requester, receiver].map(nameOf) : [leftName, rightName];
    const valueOf = ({ value }: typeof left): Line => ({
      text: `${value}`,
      bold: true,
      ...(isOfEpochs && { shape: 'epoch' }),
    });
    const parts = {
      values: [valueOf(left), valueOf(right)] as const,
      sign: { text: relation, bold: true, tone },
      owners: names.map((text): Line => ({ text, tone: 'ink2' })),
      error,
    };
    const row = rooms.row(receiver);
    const besideGate = requester === 'client' && row?.verdict ? [row.verdict] : [];
    const own = [...besideGate, ...(row?.forComparison ?? []), rooms.comparison];
    const places = [...own, ...(error === null ? [] : [rooms.clients])];
    const inRow = [...besideGate, ...(row?.forComparison.slice(0, 2) ?? [])];
    // To fit, a comparison first shrinks, then moves away from its receiver, and only then drops the names under its values.
    const stages = [
      ['large', row && !layout.stacked ? inRow : own],
      ['small', places],
      ['bare', places],
    ] as const;
    const tries = stages
      .slice(isQuiet ? -1 : 0)
      .flatMap(([kind, each]) =>
        each.flatMap((room) =>
          formsOf(parts, room.box)[kind].map((form): [Room, Form] => [room, form]),
        ),
      );
    const [room, form] = tries.find(([each, size]) => each.fits(size)) ?? [];
    if (room === undefined || form === undefined) return [];
    const box = room.take(form);
    for (const other of [row?.note, row?.progress, ...own]) if (other !== room) other?.leave(box);

    const middle = centerOf(box);
    const texts = form.texts
      // Space for the error's name is reserved during the check, but the name appears only with the result.
      .filter((text) => state !== 'checking' || text.tone !== 'bad')
      .map((text): Text => ({
        ...text,
        anchor: 'middle',
        x: middle.x + text.x,
        y: middle.y + text.y,
      }));
    const known = (
      lanes.find(({ brokerId }) => brokerId === receiver)?.epoch ??
      backdrop.cards.flatMap(({ rows }) => rows.flatMap((each) => each.texts))
    ).find(({ shape }) => shape === 'epoch');
    const sources = [
      { x: rightOf(requestBox) - 18, y: centerOf(requestBox).y },
      undefined,
      known && centerOf(textBox(known)),
    ];
    return {
      // A new size or place changes the key, so the comparison fades instead of moving, and no text leaves its box.
      key: `${key} ${form.width} ${form.height} ${places.indexOf(room)}`,
      box,
      request: { key, box: requestBox },
      tone,
      texts,
      isQuiet,
      description,
      enters: {
        texts: texts.map((text, place) => ({ ...text, ...(isOfEpochs && sources[place]) })),
      },
    };
  });
}
