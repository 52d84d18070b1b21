import type { TrackedProduce } from '../../../../../../core/view';
import { bottomOf, clamp, rightOf, type Point } from '../../../../../ui/layout/geometry';
import type { KafkaLayout } from '../layout';
import type { ProduceRow } from '../produce-requests';
import type { Entry } from './entries';
import type { Placed } from './placement';

/** The promises of a frame, and the rows of those that are drawn. */
export interface ProduceListAnchor {
  readonly promises: readonly TrackedProduce[];
  readonly rows: readonly ProduceRow[];
}

/** Half the side of a sign's square, unscaled: the bars of what is held, the cross of what is lost or cut. */
export const SIGN = 5;
/** Size of two slips, unscaled. */
export const METADATA_UPDATES = { width: 13, height: 10 };

/** The row that an answer is about. An answer names records, not a request: where several could be meant, none is. */
function answeredRow(entry: Entry, { promises, rows }: ProduceListAnchor): ProduceRow | undefined {
  if (entry.kind === 'link' || entry.traffic.message.kind !== 'ProduceReply') return undefined;
  if (entry.traffic.count > 1) return undefined;
  const { from, records } = entry.traffic.message;
  const [meant, other] = promises.filter(
    ({ broker, values }) => broker === from && values[0] === records[0]?.value,
  );
  return other === undefined ? rows.find(({ request }) => request === meant?.request) : undefined;
}

/** The points of the way from the sender to the receiver. */
export function routeOf(
  placed: Placed,
  layout: KafkaLayout,
  ledger: ProduceListAnchor,
): readonly Point[] {
  const { entry, lane } = placed;
  const points = entry.route.isClients
    ? toClient(placed, layout, ledger)
    : toCluster(placed, layout);
  return entry.route.from === (lane?.brokerId ?? 'controller') ? points : points.toReversed();
}

function toClient(
  { entry, lane, y }: Placed,
  layout: KafkaLayout,
  ledger: ProduceListAnchor,
): Point[] {
  const { scale: k, door, controller } = layout;
  const start = { x: door.to + layout.pad - 1 * k, y };
  if (layout.phone) {
    // Beside the lanes: a line across them would cut their records.
    const x = 9 * k;
    const end = { x, y: bottomOf(layout.promises) + 2 * k };
    return lane === null ? [{ x, y: controller.y }, end] : [start, { x, y }, end];
  }
  const end = { x: door.from + 1 * k, y };
  if (lane === null) {
    const x = controller.x + controller.width / 2;
    return [{ x, y: controller.y }, { x, y }, end];
  }
  const row = answeredRow(entry, ledger);
  if (row === undefined) return [start, end];
  const turn = { x: door.from + 3 * k, y: row.top + row.outcome.y - 4 * k };
  return [start, { x: turn.x, y }, turn, { x: door.from - 6 * k, y: turn.y }];
}

function toCluster({ y, port }: Placed, layout: KafkaLayout): Point[] {
  const { scale: k, corridor } = layout;
  const start = { x: corridor.from - layout.pad + 1 * k, y };
  if (port === null) return [start, { x: corridor.to - 1 * k, y }];
  const upright = [start, { x: port.x, y }, port];
  return port.y === layout.controller.y ? upright : [...upright, { x: start.x, y: port.y }];
}

/**
 * The middle of a sign for what has come as far as `tip`, outside lanes and panels. On a shared track it would be
 * anybody's: there it stands in its own row, or at the receiver's door once it is there.
 */
export function signAt(
  { entry, lane, y, port }: Placed,
  { tip, isThere }: { tip: Point; isThere: boolean },
  { scale: k, door, corridor, controller, phone }: KafkaLayout,
): Point {
  const half = (SIGN + 1) * k;
  if (lane === null) return tip;
  if (entry.route.isClients) {
    const max = lane.box.x - half - (phone ? 0 : 3 * k);
    return { x: phone ? max : clamp(tip.x, { min: door.from + half + 4 * k, max }), y };
  }
  const min = rightOf(lane.box) + half;
  if (port === null) return { x: clamp(tip.x, { min, max: corridor.to - half }), y };
  if (isThere && entry.route.to === 'controller') return { x: port.x, y: controller.y - half };
  return { x: min, y: isThere ? tip.y : y };
}

/** Top left corner of the slips behind a tip or sign, in their own row. */
export function metadataUpdatesAt({ y, port, room }: Placed, tip: Point, k: number): Point {
  const top = y - (METADATA_UPDATES.height / 2) * k;
  // The controller's track runs close to the edge of a phone.
  const x =
    port === null
      ? Math.max(tip.x + 8 * k, room.from)
      : port.x - (METADATA_UPDATES.width - 3.5) * k;
  return { x, y: top };
}
