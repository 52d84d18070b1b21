/** The bar above an open partition: a button that leads back to the cluster view, and the partition's name. */
import { middleOf, rightOf, type Box } from '../../../ui/layout/geometry';
import t from '#texts/cluster';
import { fitted, widthOf, type Line, type Text } from './labels';

export interface PartitionBar {
  readonly button: Box;
  readonly label: Text;
  readonly name: Text;
}

const PADDING = 8;

export function partitionBar(partition: string, room: Box): PartitionBar {
  const y = middleOf(room);
  const label: Line = { text: `‹ ${t().allPartitions}`, tone: 'accent', bold: true };
  const button = { ...room, width: widthOf(label) + 2 * PADDING };
  const x = rightOf(button) + PADDING;
  // Only the topic's name is shortened, so the partition's number stays visible.
  const look = { bold: true, size: 15 };
  const number = partition.slice(partition.lastIndexOf('-'));
  const topic = fitted(
    { ...look, text: partition.slice(0, -number.length) },
    rightOf(room) - x - widthOf({ ...look, text: number }),
  );
  return {
    button,
    label: { ...label, x: room.x + PADDING, y },
    name: { ...look, text: topic.text + number, x, y },
  };
}
