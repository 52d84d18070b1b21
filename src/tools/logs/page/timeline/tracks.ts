/** Lays out the events of a real partition as bands and markers, one frame for each event. */
import type { Brokers } from '../../evidence';
import {
  lacksReplica,
  type EventKind,
  type ExplainedEvent,
  type Situation,
} from '../../explain/explanation';
import { msBetween } from '../../explain/time';
import { PADDING, thinned, type Period } from './bands';
import { idleMarks, type IdleMark } from './idle-time';
import { firstThatFits, layoutOf, type Layout } from './layout';
import { frameScale, type FrameScale } from './scale';
import type { Marker } from './steps';
import eventLabels from '#texts/event-labels';
import t from '#texts/incident-stage';
import timeline from '#texts/timeline';

/** The events that get a label first. */
const KEY_EVENTS: readonly EventKind[] = [
  'uncleanElection',
  'noLeader',
  'eligibleElection',
  'cleanElection',
  'election',
  'contradiction',
  'gap',
  'leaderShrink',
  'controllerRemoval',
  'shrink',
  'rejoin',
  'rejectedWrite',
];
const TONES = { neutral: 'accent', good: 'accent', warning: 'warning', bad: 'bad' } as const;
/** A longer time between two events gets a mark. */
const LONG_MS = 60_000;

/** Everything that the tracks show. */
export interface Drawn {
  readonly names: readonly string[];
  readonly layout: Layout;
  readonly scale: FrameScale;
  readonly bands: readonly (readonly Period[])[];
  readonly idle: readonly IdleMark[];
  readonly markers: readonly Marker[];
}

export function tracksOf(
  events: readonly ExplainedEvent[],
  { brokers, width, touch }: { brokers: Brokers; width: number; touch: boolean },
): Drawn {
  const names = brokers.map((broker) => timeline().brokerRow(broker));
  const layout = layoutOf({ width, names, touch });
  const scale = frameScale({ left: layout.left, width: layout.width, frames: events.length });
  const gaps = events.flatMap((event, frame) => {
    const ms = msBetween(events[frame - 1] ?? event, event) ?? 0;
    return ms > LONG_MS ? { frame, ms } : [];
  });
  return {
    names,
    layout,
    scale,
    bands: brokers.map((broker) => bandOf(events, broker, scale)),
    idle: idleMarks(gaps, scale),
    markers: events.map(({ kind, tone }, frame): Marker => {
      const rank = KEY_EVENTS.indexOf(kind);
      const name = eventLabels()[kind];
      return {
        frame,
        x: scale.center(frame),
        name,
        tone: TONES[tone],
        rank: rank < 0 ? KEY_EVENTS.length : rank,
      };
    }),
  };
}

type Standing = Pick<Period, 'state' | 'role' | 'leaderEpoch'> & {
  readonly wordings: readonly [string, ...string[]];
};

function bandOf(
  events: readonly ExplainedEvent[],
  broker: number,
  scale: FrameScale,
): readonly Period[] {
  const standings = events.map(({ situation }) => standingOf(situation, broker));
  const changes = standings.flatMap(({ wordings }, frame) =>
    wordings[0] === standings[frame - 1]?.wordings[0] ? [] : frame,
  );
  const starts = thinned(changes, scale, (frame) => standings[frame]?.state !== 'leader');
  let previousLabel: string | null = null;
  return starts.flatMap((from, index) => {
    const to = starts[index + 1] ?? events.length;
    // Where changes were merged, the band alternates between the two sides instead of showing only one of them.
    const own = standings.slice(from, to);
    const isMerged = own.some(({ wordings }) => wordings[0] !== own[0]?.wordings[0]);
    const standing =
      (isMerged
        ? own.find(({ state }) => (state === 'in-sync') === (index % 2 === 0))
        : undefined) ?? own[0];
    if (standing === undefined) return [];
    const { wordings, ...look } = standing;
    const x = scale.start(from);
    const width = scale.start(to) - x;
    const fitting = firstThatFits(wordings, width - PADDING);
    const label = look.state === 'fenced' && fitting === previousLabel ? null : fitting;
    previousLabel = fitting;
    const description = timeline().laneDescription(
      timeline().brokerRow(broker),
      from,
      isMerged ? t().severalChanges : wordings[0],
    );
    return {
      ...look,
      from,
      to,
      x,
      width,
      label,
      description,
    };
  });
}

function standingOf(situation: Situation, broker: number): Standing {
  const { leader, leaderEpoch, isr, unprovenReplicas, statuses } = situation;
  const isUnassigned = lacksReplica(situation, broker);
  const words = timeline();
  const status = statuses.get(broker);
  const role =
    leader === broker
      ? 'leader'
      : !isUnassigned && (isr === null || unprovenReplicas.includes(broker))
        ? 'unknown'
        : isr?.includes(broker) === true
          ? 'in-sync'
          : 'out-of-sync';
  const common = { role, leaderEpoch: role === 'leader' ? leaderEpoch : null } as const;
  if (status !== undefined) {
    const word = t()[status].toLowerCase();
    const full =
      role === 'leader'
        ? words.stillLeader(word)
        : role === 'in-sync'
          ? words.stillInIsr(word)
          : word;
    return { ...common, state: 'fenced', wordings: [full, word] };
  }
  switch (role) {
    case 'leader':
      return {
        ...common,
        state: role,
        wordings: [
          leaderEpoch === null ? t().leaderOfUnknownEpoch : words.leaderInEpoch(leaderEpoch),
          words.leader,
        ],
      };
    case 'in-sync':
      return {
        ...common,
        state: role,
        wordings: [leader !== null && leader < 0 ? t().lastInIsr : words.inSync],
      };
    case 'out-of-sync':
      return {
        ...common,
        state: role,
        wordings: [isUnassigned ? t().noReplica : words.outOfSync],
      };
    case 'unknown':
      return { ...common, state: role, wordings: [t().unknown, '?'] };
  }
}
