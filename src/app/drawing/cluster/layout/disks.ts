/** Each log directory of a broker as a disk, which holds the names of its replicas. */
import { groups, range } from 'd3';
import { splitPartitionName } from '#core/partition-name';
import { series } from '#i18n/words';
import type { PartitionSummary } from '#worker/protocol/index';
import { middleOf, type Box } from '../../../ui/layout/geometry';
import { fitted, widthOf, type Line, type Text, type Tone } from '../../stage/layout/labels';
import { troubleIn } from '../../stage/layout/log-dirs';
import type { Broker } from '../../stage/layout/replicas';
import t from '#texts/cluster';

export interface DiskMark {
  readonly box: Box;
  /** Null while it works. */
  readonly trouble: Tone | null;
  readonly texts: readonly Text[];
}

/** Half the height of the ellipse at each end. */
const RIM = 4;
const TALLEST = 62;

/** As in “orders-0, 2”. */
function shortList(names: readonly string[]): string {
  const topics = groups(names.map(splitPartitionName), (name) => name?.topic);
  return series(
    topics.map(([topic, own]) => `${topic}-${series(own.map((name) => name?.partition ?? 0))}`),
  );
}

export function diskMarks(
  broker: Broker,
  partitions: readonly PartitionSummary[],
  room: Box,
): readonly DiskMark[] {
  const count = broker.logDirs?.length ?? 1;
  const pitch = Math.min(TALLEST, room.height / count);
  return range(count).map((dir) => {
    const box = { ...room, y: middleOf(room) + (dir - count / 2) * pitch + 1, height: pitch - 2 };
    const held = partitions
      .filter(({ replicas }) =>
        replicas.some(({ brokerId, logDir = 0 }) => brokerId === broker.brokerId && logDir === dir),
      )
      .map(({ name }) => name);
    const trouble = troubleIn(broker, dir);
    const name = trouble?.wordings[0] ?? (count === 1 ? t().onlyDisk : t().disk(dir));
    const list = shortList(held);
    const isListed = list !== '' && widthOf({ text: list }) <= box.width - 6;
    const lines: Line[] = [
      { text: name, tone: trouble?.tone ?? 'ink', bold: true },
      { text: isListed ? list : t().replicaCount(held.length), tone: 'ink2' },
    ];
    return {
      box,
      trouble: trouble?.tone ?? null,
      texts: lines.map((line, index) => ({
        ...fitted(line, box.width - 4),
        x: box.x + box.width / 2,
        y: middleOf(box) + RIM - 1 + (index - 0.5) * (pitch > 50 ? 18 : 15),
        anchor: 'middle',
      })),
    };
  });
}

/** The SVG path of a cylinder. */
export function diskPath({ x, y, width, height }: Box): string {
  const arc = (by: number): string => `a${width / 2} ${RIM} 0 0 1 ${by} 0`;
  return `M${x} ${y + RIM}${arc(width)}v${height - 2 * RIM}${arc(-width)}zm${width} 0${arc(-width)}`;
}
