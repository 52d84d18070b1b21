/** What really happened in an incident, whether it was simulated or recorded. Times are those of the logs. */
import type { Bounds } from '../../history/bounds';

export interface TrueFault {
  readonly kind: 'crash' | 'pause' | 'shutdown' | 'isolation' | 'link' | 'disk';
  readonly broker: number;
  /** The other end of a link. */
  readonly peer?: number;
  readonly from: number;
  /** When the broker could serve again, or the link was restored. */
  readonly to: number;
}

export interface TrueState {
  readonly time: number;
  /** Null for none. */
  readonly leader: number | null;
  readonly isr: readonly number[];
}

export interface TruePartition {
  readonly name: string;
  readonly replicas: readonly number[];
  readonly minIsr: number;
  readonly states: readonly TrueState[];
}

export interface Truth {
  readonly faults: readonly TrueFault[];
  readonly partitions: readonly TruePartition[];
  readonly uncleanElections: number;
  /** In how many partitions, and how many different offsets. Null for a recording. */
  readonly truncated: { readonly count: number; readonly offsets: number } | null;
  /** Acknowledged records that were missing afterwards. Only a recording counts them. */
  readonly lostRecords?: number;
}

export const CONDITIONS = {
  offline: ({ leader }) => leader === null,
  belowMinIsr: ({ leader, isr }, { minIsr }) => leader !== null && isr.length < minIsr,
  /** Writes stay blocked when a partition below its minimum goes offline. */
  blocked: ({ leader, isr }, { minIsr }) => leader === null || isr.length < minIsr,
  underReplicated: ({ leader, isr }, { replicas }) =>
    leader === null || isr.length < replicas.length,
} satisfies Record<string, (state: TrueState, partition: TruePartition) => boolean>;

/** For each partition that was ever in the condition, its longest period. */
export function longestPeriods(
  { partitions }: Pick<Truth, 'partitions'>,
  holds: (state: TrueState, partition: TruePartition) => boolean,
): number[] {
  return partitions.flatMap((partition) => {
    let [longest, since] = [-1, null as number | null];
    for (const state of [...partition.states, null]) {
      if (state !== null && holds(state, partition)) since ??= state.time;
      else if (since !== null)
        [longest, since] = [Math.max(longest, (state?.time ?? Infinity) - since), null];
    }
    return longest < 0 ? [] : longest;
  });
}

/** The times at which one of these brokers left an ISR, for each partition in which that happened. */
export function removalsOf({ partitions }: Truth, brokers: readonly number[]): number[][] {
  const inSync = (state: TrueState | undefined) =>
    state?.leader === null ? [] : (state?.isr ?? []);
  return partitions
    .map(({ states }) =>
      states.flatMap((state, at) =>
        brokers.some((id) => inSync(states[at - 1]).includes(id) && !inSync(state).includes(id))
          ? state.time
          : [],
      ),
    )
    .filter((times) => times.length > 0);
}

/** The states that held at some moment of this time. */
export function statesDuring({ states }: TruePartition, { earliest, latest }: Bounds): TrueState[] {
  return states.filter(
    ({ time }, at) => time <= latest && (states[at + 1]?.time ?? Infinity) >= earliest,
  );
}

/** How many partitions were in the condition at some moment of this time. */
export function countDuring(
  { partitions }: Truth,
  holds: (state: TrueState, partition: TruePartition) => boolean,
  time: Bounds,
): number {
  return partitions.filter((partition) =>
    statesDuring(partition, time).some((state) => holds(state, partition)),
  ).length;
}
