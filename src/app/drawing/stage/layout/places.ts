import type { BrokerId } from '#core/ids';
import type { FrameData } from '#worker/protocol/index';
import type { Box } from '../../../ui/layout/geometry';
import type { Columns } from './columns';

/** Where things are on either stage, for marks that lie over it. */
export interface StagePlaces {
  readonly view: FrameData['view'];
  /** Null in the cluster view. */
  readonly columns: Columns | null;
  /** The flags of the high watermarks, which nothing may cover. */
  readonly flags: readonly Box[];
  /** None if the partition is not shown. The only partition of a run has no name. */
  replicasOf(partition: string | undefined): readonly { brokerId: BrokerId; box: Box }[];
}
