import { bisector } from 'd3';
import type { BrokerId, FrameIndex, LeaderEpoch } from '#core/ids';
import type { Highlight } from '#core/subject';
import type { Overview } from '#worker/protocol/index';
import { durationText } from '../../../ui/layout/duration';
import t from '#texts/timeline';
import { firstThatFits } from './layout';
import type { FrameScale } from './scale';

type Role = 'leader' | 'in-sync' | 'out-of-sync' | 'no-replica';
type Outage = 'crashed' | 'stopped' | 'paused';
type RunState = Role | Outage | 'deposed';

/** A range of frames in which a broker's state does not change. `to` is exclusive. */
export interface Period {
  readonly from: FrameIndex;
  readonly to: FrameIndex;
  /** Only a real cluster's logs give `fenced` and `unknown`. */
  readonly state: RunState | 'fenced' | 'unknown';
  /** What the controller has registered. A broker keeps its role for a while after it goes down. */
  readonly role: Role | 'unknown';
  /** Null unless the role is `leader`. */
  readonly leaderEpoch: LeaderEpoch | null;
  readonly x: number;
  readonly width: number;
  /** Null if not even the shortest wording fits, or if it would repeat the previous period's label. */
  readonly label: string | null;
  /** The full wording, for the tooltip and for screen readers. */
  readonly description: string;
}

/** The px of a period that its label cannot use. */
export const PADDING = 12;
/** A band with more periods than this is thinned, so that few of them are narrower than `DENSE_WIDTH` px. */
const DENSE_SEGMENTS = 100;
const DENSE_WIDTH = 8;

const byStart = bisector(({ from }: Overview['isrBands'][number]) => from);

/** One broker's band, without gaps from frame 0 to `until` (exclusive). It uses no term of a highlight in `withheld`. */
export function bandOf(
  overview: Overview,
  broker: BrokerId,
  scale: FrameScale,
  { until, withheld = [] }: { until: number; withheld?: readonly Highlight[] },
): readonly Period[] {
  const edges = new Set([0]);
  const lookup = <Range extends Overview['isrBands'][number]>(all: readonly Range[]) => {
    const ranges = all.filter((range) => range.broker === broker);
    for (const { from, to } of ranges) edges.add(from).add(to);
    return (frame: FrameIndex): Range | null => {
      const range = ranges[byStart.right(ranges, frame) - 1];
      return range !== undefined && frame < range.to ? range : null;
    };
  };
  const leading = lookup(overview.leaderBands);
  const inIsr = lookup(overview.isrBands);
  const crashed = lookup(overview.crashes);
  const stopped = lookup(overview.shutdowns);
  const paused = lookup(overview.pauses);
  const deposed = lookup(overview.beliefs);
  const unassigned = lookup(overview.unassigned);

  const roleAt = (frame: FrameIndex): Role => {
    if (leading(frame) !== null) return 'leader';
    if (unassigned(frame) !== null) return 'no-replica';
    return inIsr(frame) === null ? 'out-of-sync' : 'in-sync';
  };

  const stateAt = (frame: FrameIndex, role: Role): RunState => {
    if (crashed(frame) !== null) return 'crashed';
    if (stopped(frame) !== null) return 'stopped';
    if (paused(frame) !== null) return 'paused';
    return deposed(frame) === null ? role : 'deposed';
  };

  const sorted = [...edges].filter((frame) => frame < until).sort((one, other) => one - other);
  // A zoomed axis begins within a period.
  const first = sorted.findLast((frame) => scale.start(frame) <= scale.left && !scale.shows(frame));
  const all = sorted.filter((frame) => frame === first || scale.shows(frame));
  const isFollowing = (frame: FrameIndex): boolean =>
    leading(frame) === null && stateAt(frame, 'in-sync') === 'in-sync';
  const starts = thinned(all, scale, isFollowing);
  let previousLabel: string | null = null;
  return starts.map((from, index) => {
    const to = starts[index + 1] ?? until;
    const leaderEpoch = leading(from)?.leaderEpoch ?? null;
    const role = roleAt(from);
    const state = stateAt(from, role);
    // Before the ISR is introduced, a follower is only that.
    const isPlain = withheld.includes('isr') && role !== 'leader' && role !== 'no-replica';
    const named = isPlain ? 'out-of-sync' : role;
    const x = scale.start(from);
    const width = scale.start(to) - x;
    const crash = crashed(from);
    const wordings =
      crash !== null && isHalt(overview, crash.from)
        ? ([withRole(t().halted, named), t().halted] as const)
        : isPlain && state === role
          ? ([t().follower] as const)
          : wordingsOf(state, named, withheld.includes('leaderEpoch') ? null : leaderEpoch);
    const pauseMs = paused(from)?.ms ?? null;
    const full =
      pauseMs === null ? wordings[0] : withRole(t().pausedFor(durationText(pauseMs)), named);
    const fitting = firstThatFits(wordings, width - PADDING);
    const label = fitting === previousLabel && state !== 'leader' ? null : fitting;
    previousLabel = fitting;
    const description = t().bandDescription(broker, from, full);
    return { from, to, state, role, leaderEpoch, x, width, label, description };
  });
}

/** Whether a broker's process ends at this frame because a log directory has gone offline. A sampled run may not tell. */
function isHalt({ marks }: Pick<Overview, 'marks'>, at: FrameIndex): boolean {
  return marks.some(({ frame, mark }) => frame === at - 1 && mark === 'logDirOffline');
}

/**
 * A follower that keeps leaving and rejoining the ISR has more periods than there are pixels. This merges the narrow
 * ones that are `optional` into the period before. Outages, leadership and wide periods keep their exact start.
 */
export function thinned(
  starts: readonly FrameIndex[],
  scale: FrameScale,
  optional: (frame: FrameIndex) => boolean,
): readonly FrameIndex[] {
  if (starts.length <= DENSE_SEGMENTS) return starts;
  let last = -Infinity;
  return starts.filter((frame, index) => {
    const x = scale.start(frame);
    const isNarrow = scale.start(starts[index + 1] ?? scale.frames) - x < DENSE_WIDTH;
    if (isNarrow && x - last < DENSE_WIDTH && optional(frame)) return false;
    last = x;
    return true;
  });
}

/** The ways to name a state, longest first. */
function wordingsOf(
  state: RunState,
  role: Role,
  leaderEpoch: LeaderEpoch | null,
): readonly [string, ...string[]] {
  switch (state) {
    case 'leader':
      return leaderEpoch === null ? [t().leader] : [t().leaderInEpoch(leaderEpoch), t().leader];
    case 'in-sync':
      return [t().inSync];
    case 'out-of-sync':
      return [t().outOfSync];
    case 'no-replica':
      return [t().noReplica];
    case 'deposed':
      return [t().thinksItLeads];
    case 'crashed':
    case 'stopped':
    case 'paused':
      return [withRole(t()[state], role), t()[state]];
  }
}

function withRole(outage: string, role: Role): string {
  if (role === 'out-of-sync' || role === 'no-replica') return outage;
  return role === 'leader' ? t().stillLeader(outage) : t().stillInIsr(outage);
}
