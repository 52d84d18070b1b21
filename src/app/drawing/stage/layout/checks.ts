/**
 * A request is checked at a gate on its receiver. The two values that the rule compared come from the request and from the
 * receiver, and meet in large type. Then the gate opens, or the request bounces back with the name of the error.
 *
 *        (       0 < 1       )
 *        (FENCED_LEADER_EPOCH)
 *      [AlterPartition  <0>]   ┃ Controller  <1>
 */
import { sort } from 'd3';
import type { MessageView } from '#core/view';
import { bottomOf, grow, rightOf, type Box, type Point } from '../../../ui/layout/geometry';
import { wrapError, wrapText } from '../../../ui/layout/text';
import { endsOf, errorIn, isFetch, type Flight } from '#core/flight';
import { topicOfMessage } from '#core/subject';
import { operandName } from '#models/common/operand-name';
import { traffic as t } from '../messages/traffic';
import { isAbout } from './emphasis';
import { boxAt } from './free-space';
import { otherRows, portOf, type Backdrop, type Port, type Rows } from './backdrop';
import {
  centerOf,
  fontOf,
  labelSize,
  LINE_HEIGHT,
  textBox,
  widthOf,
  type Label,
  type Line,
  type Text,
  type Tone,
} from './labels';
import { faultWords, toneOf, wordsOf } from './message-words';
import type { Tweened } from './tween';

/** A fetch or another request at its place. */
export interface Placed<Mark = { readonly form?: string; readonly description: string }> {
  readonly flight: Flight;
  readonly mark: Mark;
  readonly box: Box;
  /** Where its receiver checks it, and where it stands meanwhile. */
  readonly gate: Port & { readonly size: number };
  readonly atGate: Box;
}

export interface GateMark extends Point, Tweened {
  readonly key: string;
  readonly size: number;
  readonly isUpright: boolean;
  /** From 0 to 1. */
  readonly open: number;
  readonly tone: Tone;
}

export interface ComparisonMark extends Tweened<{ texts: readonly Text[] }> {
  readonly key: string;
  readonly box: Box;
  readonly tone: Tone;
  /** The request's value, the sign and the receiver's value, and then what they are, or the name of the error. */
  readonly texts: readonly Text[];
  readonly request: Box;
  /** Where the line to its request ends. */
  readonly owner: Point;
  readonly description: string;
}

const GATE_SIZE = 56;

export function gateBox({ x, y, facing, size }: Placed['gate']): Box {
  return boxAt(
    { x, y },
    facing.y === 0 ? { width: 6, height: size + 6 } : { width: size, height: 2 },
  );
}

/** An accepted check is over once its response has left. */
function checked(requests: readonly Placed[]): readonly Placed[] {
  return requests.filter(
    ({ flight: { check, state, progress } }) =>
      check !== null &&
      state !== 'delivered' &&
      (check.error !== null || state.startsWith('check') || progress < 0.2),
  );
}

export function controllerGate(backdrop: Backdrop): Placed['gate'] {
  return { ...portOf({ end: 'controller', peer: 0 }, backdrop), size: GATE_SIZE };
}

/** Takes room for a broker's gate, as near to its place as there is any. */
export function placedGate(gate: Placed['gate'], { space }: Backdrop): Placed['gate'] {
  const { box } = space.place([{ box: gateBox(gate) }], { reach: 120 }) ?? { box: gateBox(gate) };
  return { ...gate, ...centerOf(box) };
}

/** The controller's gate is always there. A broker's appears for a check. */
export function gatesOf(requests: readonly Placed[], backdrop: Backdrop): readonly GateMark[] {
  const gates = new Map<string, GateMark>();
  const add = (key: string, { x, y, facing, size }: Placed['gate'], tone: Tone): void =>
    void gates.set(key, {
      key,
      x,
      y,
      size,
      isUpright: facing.y === 0,
      open: Number(tone === 'ok'),
      tone,
    });
  const controller = controllerGate(backdrop);
  if (backdrop.cards.some(({ name }) => name === 'controller'))
    add('controller', controller, 'ink');
  for (const { flight, gate } of checked(requests)) {
    const isAtController = endsOf(flight.message).receiver === 'controller';
    add(
      isAtController ? 'controller' : flight.key,
      isAtController ? controller : gate,
      toneOf(flight),
    );
  }
  return [...gates.values()];
}

/** The nearest place counts most. Keeping off lines and off the rows of other brokers is worth only a short way. */
function placeNear<Form extends { readonly box: Box }>(
  forms: readonly Form[],
  given: { message: MessageView; avoids?: readonly Box[]; reach: number },
  backdrop: Rows & Pick<Backdrop, 'lines' | 'space' | 'slots'>,
): Form | null {
  const { space, slots, lines } = backdrop;
  const avoids = [...slots, ...(given.avoids ?? [])];
  const rows = otherRows(given.message, backdrop);
  return (
    space.place(forms.slice(0, 2), { reach: 24, avoids: [...avoids, ...rows, ...lines] }) ??
    space.place(forms, { reach: 70, avoids: [...avoids, ...rows] }) ??
    space.place(forms, { reach: 100, avoids }) ??
    space.place(forms, { reach: given.reach, avoids }) ??
    space.place(forms, { reach: given.reach })
  );
}

/** Two values and their sign around the origin, with lines of words under or beside them. */
function comparisonForm(given: {
  values: readonly Line[];
  sign: Line;
  size: number;
  words: readonly Line[];
  isBeside?: boolean;
}) {
  const { sign, size, words, isBeside = false } = given;
  const values = given.values.map((value) => ({ ...value, size }));
  const half = Math.max(...values.map(widthOf)) / 2;
  const numbers = {
    width: 4 * half + 2.1 * size,
    height: size * (values[0]?.shape ? 1.7 : 1.2) + 7,
  };
  const text = {
    width: Math.max(0, ...words.map(widthOf)) + 14,
    height: words.length * LINE_HEIGHT,
  };
  const width = isBeside ? numbers.width + text.width - 6 : Math.max(numbers.width, text.width + 4);
  const height = isBeside
    ? Math.max(numbers.height, text.height + 6)
    : numbers.height + text.height + 3;
  const { x, y } = isBeside
    ? { x: (numbers.width - width) / 2, y: 0 }
    : { x: 0, y: (numbers.height - height) / 2 };
  const first = isBeside
    ? { x: (width - text.width) / 2, y: -text.height / 2 }
    : { x: 0, y: y + numbers.height / 2 - 2 };
  const texts = [
    ...values
      .toSpliced(1, 0, { ...sign, size: size + 2 })
      .map((line, place) => ({ ...line, x: x + (place - 1) * (half + size * 0.65), y })),
    ...words.map((line, place) => ({
      ...line,
      x: first.x,
      y: first.y + (place + 0.5) * LINE_HEIGHT,
    })),
  ];
  return { width, height, texts };
}

/** Requests that fail alike share one comparison. */
export function comparisonsOf(
  requests: readonly Placed[],
  backdrop: Backdrop,
): readonly ComparisonMark[] {
  const { emphasis, lanes, cards } = backdrop;
  const said = new Set<string>();
  return checked(requests).flatMap(({ flight, gate, atGate, box: own }) => {
    const { key, message, state, check } = flight;
    const { comparison = null, error = null } = check ?? {};
    const isOfEpochs = error === null || error.endsWith('_LEADER_EPOCH');
    if (comparison === null || (error === null && !emphasis.coloursEpochs)) return [];
    const { left, right } = comparison;
    const tone = toneOf(flight);
    const relation = left.value === right.value ? '=' : left.value < right.value ? '<' : '>';
    const [leftName, rightName] = [operandName(left.name), operandName(right.name)];
    const description = `${leftName} ${left.value} ${relation} ${rightName} ${right.value}`;
    if (said.size === said.add(description).size) return [];

    const values = [left, right].map(({ value }): Line => ({
      text: `${value}`,
      bold: true,
      ...(isOfEpochs && { shape: 'epoch' }),
    }));
    const common = { values, sign: { text: relation, bold: true, tone } };
    const names = (
      isOfEpochs
        ? []
        : [
            ...(comparison.subject === undefined ? [] : [comparison.subject]),
            leftName,
            `${relation} ${rightName}`,
          ]
    ).map((text): Line => ({
      text,
      tone: 'ink2',
    }));
    const [whole = [], , wrapped = [], narrow = []] = (
      error === null ? [[t().leaderEpochs]] : errorWordings(error)
    ).map((texts) =>
      texts.map((text): Line =>
        error === null ? { text, tone: 'ink2' } : { text, tone: 'bad', bold: true },
      ),
    );
    const forms = [
      comparisonForm({ ...common, size: 24, words: [...names, ...whole] }),
      comparisonForm({ ...common, size: 20, words: wrapped, isBeside: true }),
      comparisonForm({ ...common, size: 20, words: wrapped }),
      comparisonForm({ ...common, size: 15, words: narrow }),
    ].flatMap(({ texts, width, height }) => {
      const y = gate.facing.y < 0 ? gate.y - height / 2 : centerOf(atGate).y;
      const places =
        gate.facing.y === 0
          ? [atGate.y - height / 2 - 14, bottomOf(atGate) + height / 2 + 14].map((level) => ({
              x: gate.x + gate.facing.x * (width / 2 + 6),
              y: level,
            }))
          : [
              { x: atGate.x - width / 2 - 14, y },
              { x: rightOf(atGate) + width / 2 + 36, y },
            ];
      return places.map((place) => ({ texts, box: boxAt(place, { width, height }) }));
    });
    const form = placeNear(
      forms,
      { message, avoids: [grow(atGate, 4)], reach: Infinity },
      backdrop,
    );
    if (form === null) return [];

    const middle = centerOf(form.box);
    const texts = form.texts
      // The error has its room from the start, and appears with the result.
      .filter((text) => state !== 'checking' || text.tone !== 'bad')
      .map((text): Text => ({
        ...text,
        anchor: 'middle',
        x: middle.x + text.x,
        y: middle.y + text.y,
      }));
    const { receiver } = endsOf(message);
    const known = (
      lanes.find(({ brokerId }) => brokerId === receiver)?.head ??
      cards.flatMap(({ rows }) => rows.flatMap((row) => row.texts))
    ).find(({ shape }) => shape === 'epoch');
    const sources = [
      { x: rightOf(own) - 18, y: centerOf(own).y },
      undefined,
      known && centerOf(textBox(known)),
    ];
    const enters = {
      texts: texts.map((text, place) => ({ ...text, ...(isOfEpochs && sources[place]) })),
    };
    return {
      key,
      box: form.box,
      request: own,
      owner: centerOf(own),
      tone,
      texts,
      description,
      enters,
    };
  });
}

/** An error's name on one line, and on several for narrow places. */
function errorWordings(error: string): readonly (readonly string[])[] {
  return [
    [error],
    ...[170, 125, 80].map((room) => wrapError(error, { room, font: fontOf({ bold: true }) })),
  ];
}

/** Wraps the lines under a label's heading to the heading's width. */
function wrapDetails([heading = '', ...details]: readonly string[]): readonly string[] {
  const room = widthOf({ text: heading, bold: true });
  return [heading, ...details.flatMap((text) => wrapText(text, { room, font: fontOf({}) }))];
}

/** An error that no comparison names gets a label. Anything else without words of its own is named while it is the subject. */
export function requestLabels(
  requests: readonly Pick<Placed, 'flight' | 'mark' | 'box'>[],
  backdrop: Rows & Pick<Backdrop, 'lines' | 'view' | 'emphasis' | 'space' | 'slots'>,
): readonly Label[] {
  const { view, emphasis } = backdrop;
  const { isFocused, isLeadIn, isComplete, selected, brokers } = emphasis;
  const said = new Set<string>();
  // Of messages that say the same, the one furthest right has the label.
  return sort(
    requests,
    ({ flight }) => flight.check === null,
    ({ box }) => -box.x,
  ).flatMap(({ flight, mark, box }) => {
    const { key, message, state, check } = flight;
    const error =
      check === null && isFetch(message) ? null : (errorIn(message) ?? check?.error ?? null);
    const isOnSubject =
      isAbout(emphasis, state === 'waiting' ? 'fetch' : topicOfMessage(message)) &&
      [message.from, message.to].every((end) => typeof end !== 'number' || brokers.includes(end));
    const tells = message.summary.says === 'diverging' || message.summary.says === 'readReplica';
    const isNamed =
      isLeadIn ||
      tells ||
      message.id === selected ||
      (isFocused &&
        ((isOnSubject && (state !== 'held' || emphasis.isNamed)) ||
          (isComplete && state !== 'waiting')));
    if (
      state === 'delivered' ||
      state === 'checking' ||
      check?.comparison ||
      (error === null && (!isNamed || mark.form === 'card'))
    )
      return [];
    const words =
      state === 'waiting'
        ? [t().fetchWaits]
        : [...wordsOf(message, emphasis, view), ...faultWords(flight, view)];
    const wordings = error === null ? [words, words.slice(0, 1)] : errorWordings(error);
    if (said.size === said.add(String(wordings[0])).size && message.id !== selected) return [];
    const tone = toneOf(flight);
    const formOf = (texts: readonly string[]): Label => {
      const lines = texts.map((text, index): Line => ({
        text,
        tone,
        bold: index === 0 || error !== null,
      }));
      const size = labelSize(lines, { padding: 3 });
      const { x, y } = centerOf(box);
      const wanted = isFetch(message)
        ? { x: rightOf(box) + size.width / 2 + 6, y }
        : { x, y: bottomOf(box) + size.height / 2 + 8 };
      return {
        key: `${key} ${texts[0]}`,
        testId: error === null ? 'message-label' : 'rejection-error',
        box: boxAt(wanted, size),
        lines,
        tone,
        look: 'note',
        owner: { x, y },
        tooltip: mark.description,
      };
    };
    // A caption may speak of any of its subject's words, so the label wraps or moves away before it is shortened.
    const whole =
      error === null && isOnSubject && emphasis.isNamed && words.length > 1
        ? placeNear([words, wrapDetails(words)].map(formOf), { message, reach: 100 }, backdrop)
        : null;
    return (
      whole ??
      placeNear(
        wordings.map(formOf),
        { message, reach: error === null ? 160 : Infinity },
        backdrop,
      ) ??
      []
    );
  });
}
