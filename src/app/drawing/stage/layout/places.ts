import type { BrokerId } from '../../../../core/ids';
import type { FrameData } from '../../../../worker/protocol';
import type { Box } from '../../../ui/layout/geometry';
import type { Columns } from './columns';
import { boxAt, FreeSpace, type Size } from './free-space';
import { textBox } from './labels';
import type { Picture } from './picture';

/** Where things are on either stage, for marks that lie over it. */
export interface StagePlaces {
  readonly view: FrameData['view'];
  /** Null in the cluster view. */
  readonly columns: Columns | null;
  /** None if the partition is not shown. The only partition of a run has no name. */
  replicasOf(partition: string | undefined): readonly { brokerId: BrokerId; box: Box }[];
  /** The nearest place at which a label covers no words. */
  readonly freePlace?: (wanted: Box) => Box;
}

export function freePlaceIn(picture: Picture, stage: Size, wanted: Box): Box {
  const { comparisons, labels, watermarks, requests, lanes, progress, conditions } = picture;
  const space = new FreeSpace(stage);
  space.take(
    ...[...comparisons, ...labels, ...watermarks.flatMap(({ flag }) => flag ?? [])].map(
      ({ box }) => box,
    ),
    ...lanes.flatMap(({ cells }) => cells.map(({ box }) => box)),
    ...picture.cards.map(({ box }) => box),
    ...picture.ruler.map(textBox),
    ...requests.map((request) => boxAt(request, request)),
    ...lanes.flatMap(({ head, details }) => [...head, ...details]).map(textBox),
    ...[...progress, ...conditions].flatMap(({ texts }) => texts).map(textBox),
  );
  return space.nearest(wanted) ?? wanted;
}
