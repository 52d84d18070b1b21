/** What makes a moment between two stills of the cluster view hard to follow. It looks only at the shapes. */
import { centerOf } from '../../../stage/layout/labels';
import { collisionsOf } from '../../../stage/layout/testing/problems';
import type { ClusterPicture } from './pictures';
import { partsOf } from './problems';

/**
 * The marks that stand, by what they are. A broker, a replica and a heading are one mark each, whose words follow the
 * state: a broker that restarts between two stills is stopped in neither.
 */
function standingMarks({
  rows,
  columns,
  cards,
  links,
  zones,
  hint,
}: ClusterPicture): readonly string[] {
  return [
    ...rows.flatMap(({ brokerId, load, disks }) =>
      ['row', ...(load === null ? [] : ['load']), ...disks.map((_, dir) => `disk ${dir}`)].map(
        (mark) => `${mark} of broker ${brokerId}`,
      ),
    ),
    ...columns.flatMap(({ name, strength, crown, replicas }) =>
      [
        `${strength} column`,
        ...(crown === null ? [] : ['crown']),
        ...replicas.flatMap(({ brokerId, cells, role }) =>
          [
            'replica',
            ...(role === 'deposed' ? ['hollow crown'] : []),
            ...cells.map(({ text }) => `record ${text}`),
          ].map((mark) => `${mark} on ${brokerId}`),
        ),
      ].map((mark) => `${mark} of ${name}`),
    ),
    ...cards.flatMap(({ name, rows: own, tags = [] }) => [
      `${name} card`,
      ...own.map(
        ({ key, texts }) =>
          `${name} row ${key.startsWith('record') ? texts[0]?.text.split(':')[0] : key}`,
      ),
      ...tags.map(({ text }) => `key ${text.text}`),
    ]),
    ...links.map(({ key }) => `link ${key}`),
    ...zones.map((_, index) => `zone band ${index}`),
    ...hint.map(({ text }) => text),
  ];
}

/** Records in flight that are too small to read, other than where they leave or enter a card or a log. */
function squeezedIn({ tokens, grid }: ClusterPicture): readonly string[] {
  // Between the columns of a phone, a record can be followed but not read.
  const smallest = grid.width < 700 ? 10 : 18;
  return tokens.flatMap(({ shape, box, path }) => {
    if (shape?.kind !== 'record' || box === null || box.height >= smallest) return [];
    const { x, y } = centerOf(box);
    const ends = [...path.slice(0, 1), ...path.slice(-1)];
    return ends.some((end) => Math.hypot(end.x - x, end.y - y) < shape.box.width)
      ? []
      : `record ${shape.cell.text} is squeezed to ${Math.floor(box.height)} px`;
  });
}

export function motionProblemsOf(
  picture: ClusterPicture,
  stills: readonly [ClusterPicture, ClusterPicture],
): readonly string[] {
  const { grid, tokens, crowns } = picture;
  const moving = [
    ...tokens.flatMap(({ box, description: name }) => (box === null ? [] : { name, box })),
    ...crowns.flatMap((box) => (box === null ? [] : { name: 'a crown', box })),
  ].filter(({ box }) => box.width > 0);
  const stage = { x: 0, y: 0, width: grid.width, height: grid.height };
  const labels = tokens.filter(({ shape }) => shape?.kind === 'label');
  const [from, to, now] = [
    standingMarks(stills[0]),
    standingMarks(stills[1]),
    standingMarks(picture),
  ];
  return [
    ...collisionsOf(partsOf({ ...picture, tokens: [] }), moving, stage),
    ...squeezedIn(picture),
    ...now
      .filter((mark) => !from.includes(mark) && !to.includes(mark))
      .map((mark) => `${mark} is in neither still`),
    ...from
      .filter((mark) => to.includes(mark) && !now.includes(mark))
      .map((mark) => `${mark} has vanished`),
    ...(labels.length > 2 ? [`${labels.length} labels at once`] : []),
    ...(JSON.stringify(grid) === JSON.stringify(stills[0].grid) ? [] : ['the grid has shifted']),
  ];
}
