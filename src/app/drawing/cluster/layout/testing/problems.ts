/** What makes a still of the cluster view hard to read. It looks only at the shapes. */
import { grow } from '../../../../ui/layout/geometry';
import { SIGN_RADIUS } from '../../../stage/layout/links';
import { corridorOf } from '../../../stage/layout/paths';
import { collisionsOf, textParts, type Part } from '../../../stage/layout/testing/problems';
import type { ClusterPicture } from './pictures';

/** The texts that count as words. Partition names and roles do not. */
function wordParts({ rows, cards, hint, tokens, columns }: ClusterPicture): readonly Part[] {
  return [
    ...rows.flatMap(({ texts, box }) => textParts(texts, box)),
    ...columns.flatMap(({ heading, box }) => textParts(heading.slice(1), box)),
    ...cards.flatMap(({ heading, rows: own, box }) =>
      textParts([...heading, ...own.flatMap(({ texts }) => texts)], box),
    ),
    ...textParts(hint),
    ...textParts(tokens.flatMap(({ operator }) => operator ?? []).slice(0, 1)),
    ...tokens.flatMap(({ shape, box }) =>
      shape?.kind === 'label' && box !== null ? { name: shape.line.text, box, inside: box } : [],
    ),
  ];
}

export function clusterProblemsOf(picture: ClusterPicture): readonly string[] {
  const { grid, topics, columns, tokens, links } = picture;
  const replicas = columns.flatMap((column) => column.replicas);
  const parts: readonly Part[] = [
    ...wordParts(picture),
    ...textParts(topics.map(({ text }) => text)),
    ...columns.flatMap(({ heading, box }) => textParts(heading.slice(0, 1), box)),
    ...replicas.flatMap(({ texts, cells, box: inside }) => [
      ...textParts(texts, inside),
      ...cells.map(({ text, box }) => ({ name: `record ${text}`, box, inside })),
    ]),
    ...tokens.flatMap(({ shape, box }) =>
      shape?.kind === 'record' && box !== null
        ? { name: `record ${shape.cell.text} in flight`, box, inside: box }
        : [],
    ),
  ];
  const lines = [...tokens, ...links].flatMap(({ arrow, description: name }) =>
    (arrow?.parts ?? []).flatMap((path) => corridorOf(path, 1)).map((box) => ({ name, box })),
  );
  const coveredBy = [...replicas, ...tokens].flatMap(({ box }) => box ?? []);
  const marks: readonly Part[] = [
    // Arrows pass behind replicas and tokens, as the bands do.
    ...lines.map((line) => ({ ...line, coveredBy })),
    ...tokens.flatMap(({ shape, box, description: name }) =>
      shape?.kind === 'dot' && box !== null ? { name, box } : [],
    ),
    ...links.map(({ sign, description: name }) => ({
      name,
      box: grow({ ...sign, width: 0, height: 0 }, SIGN_RADIUS - 2),
    })),
  ];
  return collisionsOf(parts, marks, { x: 0, y: 0, width: grid.width, height: grid.height });
}

/** The words in the picture, without numbers, records and partition names. */
export function clusterWordsOn(picture: ClusterPicture): readonly string[] {
  const names = new Set(picture.columns.map(({ name }) => name));
  return wordParts(picture)
    .flatMap(({ name }) => name.split(' '))
    .filter((word) => /\p{L}{2}/u.test(word) && !names.has(word));
}
