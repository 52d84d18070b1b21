import type { SimulationEvent } from '#core/event';
import type { FrameIndex, PartitionIndex, CommandNumber } from '#core/ids';
import type { Situation } from '#core/invariant';

/** One event and the situation around it: with several partitions, that of its own or else of the first. */
export interface Frame {
  readonly index: FrameIndex;
  readonly commandNumber: CommandNumber;
  readonly event: SimulationEvent;
  readonly before: Situation;
  readonly after: Situation;
  /** The name of the run's partition, if the model names partitions and the run has just one. */
  readonly onlyPartition?: string;
  /** Only in a run with several partitions: the situation of any of them. */
  readonly partitions?: {
    readonly names: () => readonly string[];
    readonly before: (partition: PartitionIndex) => Situation;
    readonly after: (partition: PartitionIndex) => Situation;
  };
}
