/**
 * The head of a broker's row: its badge, name and status. It has one design at every size, here and in the cluster view.
 *
 *     crown
 *     ( 1 )  Broker 1
 *            Leader
 */
import type { BrokerId } from '#core/ids';
import { hasHalted } from '#core/log-dir-view';
import type { FrameView } from '#core/view';
import type { FrameData } from '#worker/protocol/index';
import { clamp, middleOf, rightOf, type Box, type Point } from '../../../ui/layout/geometry';
import logDirs from '#texts/log-dirs';
import t from '#texts/stage';
import { fitted, widthOf, wrapped, type Line, type Text, type Tone } from './labels';
import type { HeadSize } from './regions';
import { isDown, roleOf, seconds, type Broker, type Role } from './replicas';
import { withZone } from './zones';

const SIZES = {
  large: {
    radius: 19,
    padding: 14,
    nameSize: 17,
    lineHeight: 20,
    least: { width: 160, height: 66 },
  },
  medium: { radius: 13, padding: 5, nameSize: 15, lineHeight: 16, least: { width: 0, height: 44 } },
  small: { radius: 10.5, padding: 6, nameSize: 14, lineHeight: 16, least: { width: 0, height: 0 } },
};

const NARROW_RADIUS = 8;

export function headSizeFor({ width, height }: Pick<Box, 'width' | 'height'>): HeadSize {
  const fitting = Object.values(SIZES).find(
    ({ least }) => width >= least.width && height >= least.height,
  );
  return fitting ?? SIZES.small;
}

export interface Head {
  readonly key: 'head';
  /** The circle with the broker's number, or with the sign of a process that does not run. */
  readonly badge: Point & { readonly size: number };
  readonly sign: 'cross' | 'pause' | null;
  readonly texts: readonly Text[];
}

/** A line under the broker's name, such as its role. */
export interface Status extends Line {
  /** Shorter texts to use if `text` does not fit, the longest first. */
  readonly shorter?: readonly string[];
}

/** The position and radius of a broker's badge. In a low head, the badge is below the middle, to leave space for a crown. */
export function badgeIn(box: Box, { radius, padding }: HeadSize): Head['badge'] {
  const drop = clamp(1.85 * radius + 4 - box.height / 2, { min: 0, max: radius * 0.3 });
  return { x: box.x + padding + radius, y: middleOf(box) + drop, size: radius };
}

/** The position and scale of a crown on top of a broker's badge. */
export function crownOn({ x, y, size }: Head['badge']): Point & { readonly size: number } {
  const scale = Math.min(1.3, size / 13);
  return { x, y: y - size - 5 * scale - 1, size: scale };
}

/** Lays out a broker's badge, name and statuses in `box`. Statuses that do not fit are left out, the last one first. */
export function headIn(
  box: Box,
  given: {
    brokerId: BrokerId;
    size: HeadSize;
    statuses: readonly Status[];
    state?: Broker['state'];
    zones?: FrameView['zones'];
  },
): Head {
  const { brokerId, size, statuses, state, zones = [] } = given;
  const usual = badgeIn(box, size);
  const beside = usual.x + size.radius + Math.max(4, size.padding * 0.7);
  const name = { text: t().broker(brokerId), bold: true, size: size.nameSize };
  const title = [name, { ...name, size: 14 }].find(
    (line) => beside + widthOf(line) <= rightOf(box),
  );
  // If the head is too narrow for the broker's name, a small badge replaces the name on the first line.
  const x = title ? beside : box.x + size.padding;
  const room = rightOf(box) - x;
  const maxLines = clamp(Math.floor((box.height - 4) / size.lineHeight), { min: 2, max: 4 });
  const lines: Line[] = [title ?? { ...name, size: 14, text: `${brokerId}` }];
  // If at least three lines fit, one is reserved for the zone.
  const most = zones.length > 0 && maxLines > 2 ? maxLines - 1 : maxLines;
  for (const { shorter = [], ...status } of statuses) {
    const wordings = [status.text, ...shorter].map((text) => wrapped({ ...status, text }, room));
    const own = wordings.find(
      (each) => lines.length + each.length <= most && each.every((line) => widthOf(line) <= room),
    );
    const last = fitted({ ...status, text: shorter.at(-1) ?? status.text }, room);
    lines.push(...(own ?? (lines.length < most ? [last] : [])));
  }
  const all = withZone(lines, { zones, brokerId, room, maxLines });
  const yOf = (line: number): number =>
    middleOf(box) + (line - (all.length - 1) / 2) * size.lineHeight;
  const texts = all.flatMap((phrases, line) =>
    phrases.map(({ indent = 0, ...phrase }): Text => ({ ...phrase, x: x + indent, y: yOf(line) })),
  );
  const sign = state === 'crashed' ? 'cross' : state === 'paused' ? 'pause' : null;
  if (title) return { key: 'head', badge: usual, sign, texts };
  const badge = { x: x + NARROW_RADIUS, y: yOf(0) - 1, size: NARROW_RADIUS };
  const [number, ...others] = texts;
  const isNumbered = sign === null && brokerId < 10;
  return {
    key: 'head',
    badge,
    sign,
    texts:
      number && !isNumbered ? [{ ...number, x: x + 2 * NARROW_RADIUS + 4 }, ...others] : others,
  };
}

const ROLE_TONES: Partial<Record<Role, Tone>> = {
  leader: 'accent',
  elected: 'accent',
  deposed: 'warn',
  offline: 'bad',
  crashed: 'bad',
};

export function roleStatus(role: Role): Status {
  const tone = ROLE_TONES[role];
  const shorter =
    role === 'deposed' || role === 'elected' || role === 'offline' ? [t()[`${role}Short`]] : [];
  return { text: t()[role], shorter, tone: tone ?? 'ink2', bold: tone !== undefined };
}

/** The status of a broker's process, such as paused, crashed or fenced, regardless of its role; null if the broker is healthy. */
export function processStatus(
  { view, pausedAtMs }: FrameData,
  broker: Broker,
  namesFencing = true,
): Status | null {
  if (broker.state === 'paused') {
    const pausedMs = view.nowMs - (pausedAtMs[broker.brokerId] ?? view.nowMs);
    const text = pausedMs < 100 ? t().paused : t().pausedFor(seconds(pausedMs));
    return { text, shorter: [t().paused], tone: 'warn', bold: true };
  }
  if (hasHalted(broker)) return { text: logDirs().halted, tone: 'bad', bold: true };
  const role = roleOf(view, broker);
  if (isDown(broker) || role === 'starting') return roleStatus(role);
  const registered = view.controller?.brokers.find(({ brokerId }) => brokerId === broker.brokerId);
  if (registered?.shuttingDown === true)
    return { text: t().shuttingDown, shorter: [t().shuttingDownShort], tone: 'warn' };
  return registered?.fenced === true && namesFencing ? { text: t().fenced, tone: 'warn' } : null;
}
