/** What makes a still of the cluster view hard to read. It looks only at the shapes. */
import { grow } from '../../../../ui/layout/geometry';
import { SIGN_RADIUS } from '../../../stage/layout/sizes';
import {
  collisionsOf,
  labelPart,
  requestPart,
  textParts,
  type Part,
} from '../../../stage/layout/testing/problems';
import type { ClusterPicture } from './pictures';

/** The texts that count as words. Partition names and roles do not. */
function wordParts({
  rows,
  cards,
  hint,
  requests,
  labels,
  columns,
  zones,
  isrKey,
}: ClusterPicture): readonly Part[] {
  return [
    ...rows.flatMap(({ head, texts, box }) => textParts([...head.texts, ...texts], box)),
    ...columns.flatMap(({ heading, box }) => textParts(heading.slice(1), box)),
    ...cards.flatMap(({ heading, rows: own, box }) =>
      textParts([...heading, ...own.flatMap(({ texts }) => texts)], box),
    ),
    ...rows.flatMap(({ disks }) => disks.flatMap(({ texts, box }) => textParts(texts, box))),
    ...cards.flatMap(({ tags = [], box }) =>
      textParts(
        tags.map(({ text }) => text),
        box,
      ),
    ),
    ...zones.flatMap(({ name, box }) =>
      name === null ? [] : { name: name.line.text, box: name.box, inside: box },
    ),
    ...textParts([...hint, isrKey.text]),
    ...requests.map(requestPart),
    ...labels.map(labelPart),
  ];
}

/** Every text and record. */
function partsOf(picture: ClusterPicture): readonly Part[] {
  const { topics, columns } = picture;
  const replicas = columns.flatMap((column) => column.replicas);
  return [
    ...wordParts(picture),
    ...textParts(topics.map(({ text }) => text)),
    ...columns.flatMap(({ heading, box }) => textParts(heading.slice(0, 1), box)),
    ...replicas.flatMap(({ texts, cells, box: inside }) => [
      ...textParts(texts, inside),
      ...cells.map(({ text, box }) => ({ name: `record ${text}`, box, inside })),
    ]),
  ];
}

export function clusterProblemsOf(picture: ClusterPicture): readonly string[] {
  const { grid, rows, links, crowns } = picture;
  const marks: readonly Part[] = [
    ...crowns.flatMap((box) => (box === null ? [] : { name: 'a crown', box })),
    ...rows.flatMap(({ load }) => (load === null ? [] : { name: 'a load bar', box: load.box })),
    ...links.map(({ x, y, description: name }) => ({
      name,
      box: grow({ x, y, width: 0, height: 0 }, SIGN_RADIUS - 2),
    })),
  ];
  return collisionsOf(partsOf(picture), marks, {
    x: 0,
    y: 0,
    width: grid.width,
    height: grid.height,
  });
}

/** The words in the picture, without numbers, records and partition names. */
export function clusterWordsOn(picture: ClusterPicture): readonly string[] {
  const names = new Set(picture.columns.map(({ name }) => name));
  return wordParts(picture)
    .flatMap(({ name }) => name.split(' '))
    .filter((word) => /\p{L}{2}/u.test(word) && !names.has(word));
}
