import type { BrokerId } from '#core/ids';
import type { FrameData } from '#worker/protocol/index';
import type { Box } from '../../../ui/layout/geometry';
import type { Columns } from './columns';

/** The positions on the stage or in the cluster view that an overlay needs to place its own marks. */
export interface StagePlaces {
  readonly view: FrameData['view'];
  /** The visible offsets; null in the cluster view. */
  readonly columns: Columns | null;
  /** The flags of the high watermarks, which nothing may cover. */
  readonly flags: readonly Box[];
  /** The box of each replica of a partition; empty if it is not shown. `partition` is undefined in a run with only one. */
  replicasOf(partition: string | undefined): readonly { brokerId: BrokerId; box: Box }[];
}
