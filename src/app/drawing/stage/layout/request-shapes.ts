/** The shapes of requests, centred on the origin. A produce request is drawn as its records, and its response as a tick or a cross. */
import type { Flight } from '#core/flight';
import type { FrameView } from '#core/view';
import { series } from '#i18n/words';
import { square, type Size } from '../../../ui/layout/geometry';
import t from '#texts/traffic';
import { batchOf, type Batch } from './batch';
import type { Emphasis } from './emphasis';
import { epochText, LINE_HEIGHT, widthOf, wrapped, type Line, type Text } from './labels';
import { wordsOf } from './message-words';

export interface RequestShape extends Size {
  /** How the request is drawn. A request that needs no text, or has no space for it, is a small `envelope`. */
  readonly form: 'card' | 'records' | 'sign' | 'envelope';
  readonly batch: Batch | null;
  readonly texts: readonly Text[];
}

interface Look {
  readonly view: FrameView;
  readonly emphasis: Emphasis;
  /** The height of a record. */
  readonly size: number;
  /** The greatest width of a card. */
  readonly widest: number;
}

export const ENVELOPE: RequestShape = {
  width: 22,
  height: 16,
  form: 'envelope',
  batch: null,
  texts: [],
};
/** The size of a record that has to fit a phone's margin. */
const SMALLEST = 22;
const PADDING = 6;
const LINE = LINE_HEIGHT + 2;

/** A small card with a few characters. */
function tagShape(text: string): RequestShape {
  const texts = [{ key: text, text, x: 0, y: 0, anchor: 'middle', bold: true } as const];
  return { ...square(SMALLEST), form: 'card', batch: null, texts };
}

export function countShape(count: number): RequestShape {
  return tagShape(count > 9 ? '9+' : `×${count}`);
}

/** A request's card with lines of phrases. The leader epoch is beside all lines with `isBeside`, and otherwise ends the last line. */
function cardOf(
  lines: readonly (readonly Line[])[],
  epoch: Text | null,
  isBeside: boolean,
): RequestShape {
  const widths = lines.map((line) =>
    line.reduce((sum, each) => sum + widthOf(each) + PADDING, PADDING),
  );
  const beside = epoch === null ? 0 : widthOf(epoch) + PADDING;
  const width = Math.max(
    ...widths.map((own, at) => own + (isBeside || at === lines.length - 1 ? beside : 0)),
  );
  const yOf = (line: number): number => (line - (lines.length - 1) / 2) * LINE;
  const texts = lines.flatMap((line, at) =>
    line.map((each, place): Text => ({
      ...each,
      key: each.text,
      x: line
        .slice(0, place)
        .reduce((sum, one) => sum + widthOf(one) + PADDING, PADDING - width / 2),
      y: yOf(at),
    })),
  );
  const stamp = epoch && {
    ...epoch,
    x: (width - beside - PADDING) / 2,
    y: isBeside ? 0 : yOf(lines.length - 1),
  };
  const height = lines.length * LINE + (isBeside ? 12 : 7);
  return { form: 'card', width, height, batch: null, texts: stamp ? [...texts, stamp] : texts };
}

/** The possible shapes of a request, the most detailed first. `count` is how many requests the shape represents. */
export function requestShapesOf(
  flight: Flight,
  look: Look,
  count = flight.count ?? 1,
): readonly RequestShape[] {
  const { message, check } = flight;
  const { view, emphasis, size, widest } = look;
  const epoch = emphasis.coloursEpochs ? (message.requestLeaderEpoch ?? null) : null;
  const stamp = (type: number): Text | null =>
    epoch === null ? null : epochText(epoch, { x: 0, y: 0 }, type);
  const last = count > 1 ? countShape(count) : ENVELOPE;
  const isSign = message.kind === 'ProduceReply' && check === null;
  if (isSign && count > 1) return [last];
  if (isSign)
    return [Math.min(30, size - 4), SMALLEST].map((side) => ({
      ...ENVELOPE,
      form: 'sign',
      ...square(side),
    }));
  const records = [size, SMALLEST].flatMap((side): RequestShape | [] => {
    const batch = batchOf(
      message,
      { size: side, emphasis, widest: Math.max(side, Math.min(widest, 2 * side)) },
      count,
    );
    // A value that is shortened to one letter and an ellipsis is useless, so the request falls back to an envelope.
    return batch === null || /^.?…/.test(batch.text)
      ? []
      : { form: 'records', width: batch.box.width, height: side, batch, texts: [] };
  });
  const [large] = records;
  // Several produce requests get a card with their name, because a bare count does not say what it counts.
  if (large && count > 1 && message.kind.startsWith('Produce')) {
    const lines = [[{ text: t().produce, bold: true }], [{ text: `×${count}` }]];
    return [cardOf(lines, null, false), ...records, last];
  }
  if (large?.batch) {
    const { batch } = large;
    const own = stamp(size > 34 ? 17 : 14);
    if (own === null) return [...records, last];
    const width = large.width + widthOf(own) + 2 * PADDING;
    const texts = [{ ...own, x: (width - widthOf(own)) / 2 - 4 }];
    const box = { ...batch.box, x: 4 - width / 2 };
    return [
      { form: 'card', width, height: size + 8, batch: { ...batch, box }, texts },
      ...records,
      last,
    ];
  }
  // Only the cluster view draws a fetch here. It keeps the question mark that a fetch has on the stage.
  if (message.kind === 'Fetch') return [tagShape('?')];
  if (/Metadata|Heartbeat|Fetch/.test(message.kind)) return [last];
  const asked = message.handling?.request ?? message.summary;
  const words =
    asked.says === 'proposedIsr' ? ['AlterPartition'] : wordsOf(message, emphasis, view);
  const [name = [], ...others] = words.map((text, at) =>
    wrapped<Line>({ text, bold: at === 0 }, widest - 2 * PADDING).map((line) => [line]),
  );
  const content: Line[][] =
    asked.says === 'proposedIsr'
      ? [
          [
            { text: 'ISR', tone: 'ink2' },
            { text: series(asked.isr), shape: 'brokers' },
          ],
        ]
      : others.flat();
  const times: Line[] = count > 1 ? [{ text: `×${count}`, bold: true }] : [];
  const rest = epoch === null && count === 1 ? [] : [times];
  return [
    cardOf([...name, ...content, ...(count > 1 ? rest : [])], stamp(18), true),
    cardOf([...name, ...content, ...(count > 1 ? rest : [])], stamp(14), false),
    cardOf([...name, ...rest], stamp(14), false),
    last,
  ];
}
