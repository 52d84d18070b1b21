/** What makes motion hard to follow. It looks only at the shapes, and knows nothing of how they were chosen. */
import { range } from 'd3';
import type { FrameData } from '../../../../../worker/protocol';
import type { Moment } from '../../../../run/moment';
import { grow } from '../../../../ui/layout/geometry';
import { CROWN_RADIUS } from '../crown';
import { centerOf, intersects } from '../labels';
import type { Picture } from './pictures';
import { wordParts, type Part } from './problems';

/** Ten moments on the way to a frame. */
export function momentsTo(frames: readonly FrameData[], frame: FrameData): readonly Moment[] {
  const before = frames[frame.index - 1] ?? null;
  return range(10).map((at) => ({ before, frame, progress: (at + 0.5) / 10 }));
}

/** What a moving thing covers of the text and the stored records. */
export function coveredIn(picture: Picture): readonly string[] {
  const { lanes, flights, watermarks, crown } = picture;
  const cells = lanes.flatMap((lane) => lane.cells);
  const pins = picture.pins.map(({ follower, box }) => ({ name: `pin ${follower}`, box }));
  const records = cells.map(({ text, box }) => ({ name: `record ${text}`, box }));
  const readable: readonly Part[] = [...wordParts(picture), ...records];
  const covering = (
    name: string,
    box: Part['box'] | null | undefined,
    parts = [...readable, ...pins],
  ) =>
    parts
      .filter(
        (part) => box && box.width > 2 && part.box !== box && intersects(grow(box, -1), part.box),
      )
      .map((part) => `${name} covers ${part.name}`);
  return [
    ...flights.flatMap(({ cargo, dot, label }) => [
      ...covering(`record ${cargo?.text}`, cargo?.box),
      ...covering('a dot', dot),
      ...covering(`“${label?.lines[0]?.text}”`, label?.box),
    ]),
    ...cells.flatMap(({ truncated, box }) =>
      truncated ? covering('a truncated record', box) : [],
    ),
    ...covering('the ISR’s label', picture.labels.find(({ key }) => key === 'isr')?.box),
    ...watermarks.flatMap(({ flag }) => covering('the flag', flag?.box)),
    ...watermarks.flatMap(({ x, bottom }) =>
      covering(
        'a high watermark',
        { x: x - 2, y: bottom - 8, width: 4, height: 8 },
        records.map((part) => ({ ...part, box: { ...part.box, x: part.box.x + picture.scroll } })),
      ),
    ),
    ...pins.flatMap(({ name, box }) => covering(name, box, [...readable])),
    ...covering(
      'the crown',
      crown && grow({ ...crown, width: 0, height: 0 }, CROWN_RADIUS * crown.size),
    ),
  ];
}

/** Records in flight that are too small to read, other than where they leave or enter a card or a log. */
export function squeezedIn({ flights }: Picture): readonly string[] {
  return flights.flatMap(({ cargo, trajectory }) => {
    if (cargo === null || trajectory === null || cargo.box.height >= 18) return [];
    const { x, y } = centerOf(cargo.box);
    const ends = [...trajectory.path.slice(0, 1), ...trajectory.path.slice(-1)];
    return ends.some((end) => Math.hypot(end.x - x, end.y - y) < 20)
      ? []
      : `record ${cargo.text} is squeezed`;
  });
}

/** The marks that do not travel. Records and faults are the cluster's state, which is always drawn. */
export function standingMarks(picture: Picture): readonly string[] {
  const { labels, cards, watermarks, pins, pending, lanes, flights } = picture;
  return [
    ...labels.map(({ key }) => key),
    ...cards.flatMap(({ name, rows }) => [
      name,
      // The producer's rows are its records, and a session's countdown ends as the row of fenced brokers.
      ...(name === 'producer'
        ? []
        : rows.map(({ key }) => `${name} ${key.replace(/session-.*/, 'fenced')}`)),
    ]),
    ...watermarks.map(({ flag }) => (flag === null ? 'tick' : 'flag')),
    ...pins.map(({ follower }) => `pin ${follower}`),
    ...pending.map(({ y }) => `outline at ${y}`),
    ...lanes.flatMap(({ brokerId, head }) =>
      head.map((_, line) => `line ${line} of broker ${brokerId}`),
    ),
    ...flights.flatMap(({ state, messageId }) => (state === 'held' ? `message ${messageId}` : [])),
    ...(picture.formerWatermark === null ? [] : ['former watermark']),
  ];
}

/** The notes and the labels of messages. The same note in several rows is one. */
export function calloutsIn({ labels, flights }: Picture): ReadonlySet<string> {
  return new Set([
    ...labels.map(({ testId }) => testId),
    ...flights.flatMap(({ label }) => label?.lines[0]?.text ?? []),
  ]);
}
