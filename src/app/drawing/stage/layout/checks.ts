/**
 * A request is checked at a gate on its receiver. The two values that the rule compared come from the request and from the
 * receiver, and meet in large type. Then the gate opens, or the request bounces back with the name of the error.
 *
 *                     ( 0 < 1 )
 *      [AlterPartition  <0>]   ┃ Controller  <1>
 *      FENCED_LEADER_EPOCH
 */
import { sort } from 'd3';
import { bottomOf, grow, rightOf, type Box, type Point } from '../../../ui/layout/geometry';
import { wrapError } from '../../../ui/layout/text';
import { endsOf, errorIn, isFetch, type Flight } from '../../../../core/flight';
import { topicOfMessage } from '../../../../core/subject';
import { operandName } from '../../../../models/common/operand-name';
import { traffic as t } from '../messages/traffic';
import { isAbout } from './emphasis';
import { boxAt } from './free-space';
import { otherRows, portOf, type Ground, type Port } from './ground';
import {
  centerOf,
  fontOf,
  labelSize,
  textBox,
  widthOf,
  type Label,
  type Line,
  type Text,
  type Tone,
} from './labels';
import { toneOf, wordsOf } from './message-words';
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
  /** The request's value, the sign and the receiver's value, and then what they are, if there is room. */
  readonly texts: readonly Text[];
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

export function controllerGate(ground: Ground): Placed['gate'] {
  return { ...portOf({ end: 'controller', peer: 0 }, ground), size: GATE_SIZE };
}

/** Takes room for a broker's gate, as near to its place as there is any. */
export function placedGate(gate: Placed['gate'], { space }: Ground): Placed['gate'] {
  const { box } = space.place([{ box: gateBox(gate) }], { reach: 120 }) ?? { box: gateBox(gate) };
  return { ...gate, ...centerOf(box) };
}

/** The controller's gate is always there. A broker's appears for a check. */
export function gatesOf(requests: readonly Placed[], ground: Ground): readonly GateMark[] {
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
  const controller = controllerGate(ground);
  if (ground.cards.some(({ name }) => name === 'controller')) add('controller', controller, 'ink');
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

/** Requests that fail alike share one comparison. */
export function comparisonsOf(
  requests: readonly Placed[],
  ground: Ground,
): readonly ComparisonMark[] {
  const { layout, emphasis, space, slots, lines, lanes, cards } = ground;
  const said = new Set<string>();
  return checked(requests).flatMap(({ flight, gate, atGate, box: own }) => {
    const { comparison = null, error = null } = flight.check ?? {};
    const isOfEpochs = error === null || error.endsWith('_LEADER_EPOCH');
    if (comparison === null || (error === null && !emphasis.coloursEpochs)) return [];
    const { left, right } = comparison;
    const sign = left.value === right.value ? '=' : left.value < right.value ? '<' : '>';
    const [leftName, rightName] = [operandName(left.name), operandName(right.name)];
    const description = `${leftName} ${left.value} ${sign} ${rightName} ${right.value}`;
    if (said.size === said.add(description).size) return [];
    const tone = toneOf(flight);
    const names = isOfEpochs ? [t().leaderEpochs] : [leftName, `${sign} ${rightName}`];
    const forms = [
      ...(layout.stacked && isOfEpochs ? [] : [{ size: 24, names }]),
      { size: 21, names: [] },
      { size: 15, names: [] },
    ].map(({ size, names: shown }) => {
      const values = [left, right].map(({ value }): Line => ({
        text: `${value}`,
        size,
        bold: true,
        ...(isOfEpochs && { shape: 'epoch' }),
      }));
      const half = Math.max(...values.map(widthOf)) / 2;
      const width = Math.max(4 * half + 2.3 * size, ...shown.map((text) => widthOf({ text }) + 18));
      const top = size * (isOfEpochs ? 1.7 : 1.2) + 8;
      const height = top + shown.length * 17;
      const aside =
        gate.facing.y >= 0 ? rightOf(atGate) + width / 2 + 50 : atGate.x - width / 2 - 20;
      const wanted =
        gate.facing.x < 0
          ? { x: gate.x + gate.facing.x * (width / 2 + 6), y: atGate.y - height / 2 - 16 }
          : { x: aside, y: gate.facing.y < 0 ? gate.y - height / 2 - 2 : centerOf(atGate).y };
      return {
        size,
        shown,
        values,
        top,
        apart: half + size * 0.7,
        box: boxAt(wanted, { width, height }),
      };
    });
    const form =
      space.place(forms.slice(0, 1), { reach: 90,
        avoids: [...slots, ...lines, grow(atGate, 6)],
      }) ??
      space.place(forms, { reach: 150, avoids: [...slots, grow(atGate, 6)] }) ??
      space.place(forms.slice(-1));
    if (form === null) return [];
    const { size, shown, values, top, apart, box } = form;
    const middle = { x: centerOf(box).x, y: box.y + top / 2, anchor: 'middle' } as const;
    const numbers = values.map((value, side): Text => ({
      ...value,
      ...middle,
      x: middle.x + (side === 0 ? -apart : apart),
    }));
    const texts = [
      ...numbers.toSpliced(1, 0, { ...middle, text: sign, size: size + 2, bold: true, tone }),
      ...shown.map((text, line): Text => ({
        ...middle,
        text,
        tone: 'ink2',
        y: box.y + top + 5 + 17 * line,
      })),
    ];
    const { receiver } = endsOf(flight.message);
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
    return { key: flight.key, box, tone, texts, description, enters };
  });
}

/** An error's name on one line, and on several for narrow places. */
function errorWordings(error: string): readonly (readonly string[])[] {
  return [
    [error],
    ...[170, 115, 80].map((room) => wrapError(error, { room, font: fontOf({ bold: true }) })),
  ];
}

/** An error is always named. Anything else without words of its own is named while it is the subject. */
export function requestLabels(
  requests: readonly Pick<Placed, 'flight' | 'mark' | 'box'>[],
  {
    view,
    emphasis,
    space,
    slots,
    lanes,
    lines: crossed,
  }: Pick<Ground, 'lines' | 'lanes' | 'view' | 'emphasis' | 'space' | 'slots'>,
): readonly Label[] {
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
      (isFocused && (isOnSubject || (isComplete && state !== 'waiting')));
    if (
      state === 'delivered' ||
      state === 'checking' ||
      (error === null && (!isNamed || mark.form === 'card'))
    )
      return [];
    const words =
      state === 'waiting'
        ? [t().fetchWaits]
        : [
            ...wordsOf(message, emphasis, view),
            ...(state === 'held' || state === 'lost' ? [t()[state]] : []),
          ];
    const wordings = error === null ? [words, words.slice(0, 1)] : errorWordings(error);
    if (said.size === said.add(String(wordings[0])).size && message.id !== selected) return [];
    const tone = toneOf(flight);
    const forms = wordings.map((texts): Label => {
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
        tooltip: mark.description,
      };
    });
    return (
      space.place(forms, {
        reach: check !== null && endsOf(message).receiver === 'controller' ? 200 : 90,
        avoids: [...slots, ...crossed, ...otherRows(message, { lanes })],
      }) ??
      space.place(forms, { reach: 80, avoids: slots }) ??
      space.place(forms, { reach: error === null ? 160 : Infinity, avoids: slots }) ??
      []
    );
  });
}
