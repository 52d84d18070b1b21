/** The free rectangles for a keyframe's labels: in each row, between the clients' cards, and above and below the controller's card. */
import type { EndPoint } from '#core/ids';
import { bottomOf, rightOf, type Box } from '../../../ui/layout/geometry';
import type { Backdrop } from './backdrop';
import type { Condition } from './conditions';
import type { RowUse } from './fetch-wires';
import { intersects, textBox } from './labels';
import type { Wire } from './links';
import { Room } from './room';
import { controllerPort } from './routes';
import { ROW, SIDE_LINK, STACK } from './sizes';

interface RowRooms {
  readonly note: Room;
  /** The space for the error beside the broker's gate, while it rejects a client's request. */
  readonly verdict: Room | null;
  /** The space beside the fetches under a leader's log; null in other rows. */
  readonly progress: Room | null;
  /**
   * Ever wider spaces to try for a comparison: the note's and the progress bars', then also the leader epoch's, then beyond the
   * row.
   */
  readonly forComparison: readonly Room[];
}

export interface Rooms {
  row(brokerId: EndPoint): RowRooms | undefined;
  readonly clients: Room;
  readonly comparison: Room;
  readonly sessions: Room;
}

const NOWHERE = { x: 0, y: 0, width: 0, height: 0 };
const INSET = 3;
const SPACING = 8;

function between(
  box: Box,
  edges: Partial<Record<'left' | 'right' | 'top' | 'bottom', number>>,
): Box {
  const { left = box.x, right = rightOf(box), top = box.y, bottom = bottomOf(box) } = edges;
  return { x: left, y: top, width: right - left, height: bottom - top };
}

export function roomsOf(
  marks: { uses: readonly RowUse[]; wires: readonly Wire[]; conditions: readonly Condition[] },
  backdrop: Backdrop & { readonly taken: readonly Box[] },
): Rooms {
  const { layout, lanes } = backdrop;
  const hasSideLink = marks.wires.some(({ key }) => key.startsWith('side'));
  const rows = layout.lanes.map(({ index, notes, progress, verdict, box }): RowRooms => {
    const use = marks.uses[index] ?? { log: notes.x, progress: notes.x, notesEnd: notes.x };
    const end = layout.epochX - (hasSideLink ? SIDE_LINK + INSET : layout.isrPadding - 2);
    const details = [
      ...(lanes[index]?.details.map(textBox) ?? []),
      ...marks.conditions.map((each) => each.box).filter((each) => intersects(each, box)),
    ];
    // A note goes under the internals. If they leave no line free, the note replaces their last line.
    const top = Math.min(
      Math.max(notes.y, ...details.map(bottomOf)),
      bottomOf(notes) - ROW.note.oneLine,
    );
    const free = between(notes, { top });
    const beside =
      progress &&
      between(progress, {
        left: use.progress + SPACING,
        right: hasSideLink ? end : rightOf(box) - INSET,
      });
    const progressRoom = beside && new Room(beside, 'left', `progress ${index}`);
    const beyond = (from: number): Room[] => {
      if (layout.stacked || layout.controller === null) return [];
      const left = Math.max(from, use.log + SPACING, beside?.x ?? 0);
      const wide = between(box, { left, right: layout.controller.x - 2 * SPACING });
      const others = backdrop.taken.filter((other) => intersects(other, wide));
      return [
        new Room(
          between(wide, { right: Math.min(rightOf(wide), ...others.map(({ x }) => x - INSET)) }),
          'left',
        ),
      ];
    };
    if (layout.rows.notesBelow > 0) {
      // Only a rejection's label may cover a wire.
      const right = Math.min(
        (verdict ? rightOf(box) : use.notesEnd) - SPACING,
        hasSideLink ? end : Infinity,
      );
      const note = new Room(between(free, { right }), 'left', `note ${index}`);
      return {
        note,
        verdict: null,
        progress: progressRoom,
        forComparison: [note, ...beyond(use.log)],
      };
    }
    const left = Math.min(notes.x + INSET, use.log + SPACING);
    const bottom = Math.min(bottomOf(free), progress?.y ?? Infinity);
    const own = new Room(between(free, { left, right: end, bottom }), 'right', `note ${index}`);
    const whole = {
      left: Math.max(left, beside?.x ?? 0),
      right: end,
      top: notes.y,
      bottom: bottomOf(box) - INSET,
    };
    const besideGate =
      verdict &&
      between(verdict, {
        left: box.x + 2 * SPACING,
        top: verdict.y + 1,
        right: Math.min(end, use.notesEnd - SPACING),
        bottom: bottomOf(verdict) - SPACING,
      });
    return {
      verdict: besideGate && new Room(besideGate, 'left', `verdict ${index}`),
      note: details.length > 0 && progressRoom !== null ? progressRoom : own,
      progress: progressRoom,
      forComparison: [
        new Room(between(box, whole), 'right'),
        new Room(between(box, { ...whole, right: rightOf(box) - INSET }), 'right'),
        ...beyond(whole.left),
      ],
    };
  });
  return {
    row: (id) => rows[layout.lanes.findIndex(({ brokerId }) => brokerId === id)],
    ...(layout.stacked ? stackedRooms(backdrop) : wideRooms(backdrop)),
  };
}

function wideRooms({ layout, cards }: Backdrop): Omit<Rooms, 'row'> {
  const { producer, consumer, controller, comparison } = layout;
  const boxOf = (name: string) => cards.find((card) => card.name === name)?.box;
  const top = bottomOf(boxOf('producer') ?? { ...producer, height: 0 }) + SPACING;
  const bottom = (boxOf('consumer')?.y ?? bottomOf(consumer)) - SPACING;
  const clients = new Room(between(producer, { top, bottom }), 'top', 'clients');
  if (controller === null || comparison === null)
    return { clients, comparison: clients, sessions: new Room(NOWHERE, 'top') };
  const column = cards.filter(({ box }) => box.x >= controller.x).map(({ box }) => box);
  const above = Math.min(bottomOf(comparison), ...column.map(({ y }) => y - INSET));
  const below = Math.max(controller.y, ...column.map(bottomOf)) + SPACING;
  return {
    clients,
    comparison: new Room(between(comparison, { bottom: above }), 'bottom'),
    sessions: new Room(between(controller, { top: below }), 'top', 'sessions'),
  };
}

/** In the stacked layout, the labels of the clients, the comparison and the sessions share one space under the rows. */
function stackedRooms(backdrop: Backdrop & { readonly taken: readonly Box[] }): Omit<Rooms, 'row'> {
  const { layout, taken } = backdrop;
  const box = layout.comparison ?? NOWHERE;
  const wires = layout.hasThirdCard ? controllerPort(backdrop).x - 2 * SPACING : Infinity;
  const others = taken
    .filter((other) => intersects(other, box))
    .map(({ x }) => x - (box.height > STACK.comparison ? 2 * SPACING : INSET));
  const room = new Room(between(box, { right: Math.min(rightOf(box), wires, ...others) }), 'right');
  return { clients: room, comparison: room, sessions: room };
}
