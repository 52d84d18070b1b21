/** What makes a still hard to read. It looks only at the shapes, and knows nothing of how they were placed. */
import { grow, type Box } from '../../../../ui/layout/geometry';
import { centerOf, intersects, overlapArea, textBox, type Label, type Text } from '../labels';
import { SIGN_RADIUS } from '../links';
import { corridorOf } from '../paths';
import type { Picture } from './pictures';

export interface Part {
  readonly name: string;
  readonly box: Box;
  /** The box that it must stay in, if that is not just the stage. */
  readonly inside?: Box | undefined;
  /** The boxes that are drawn over a mark, so that it does not cross what is in them. */
  readonly coveredBy?: readonly Box[];
}

export function textParts(texts: readonly Text[], inside?: Box): readonly Part[] {
  return texts.map((text) => ({ name: text.text, box: textBox(text), inside }));
}

function labelPart({ lines, box }: Label): Part {
  return { name: lines.map(({ text }) => text).join(' '), box };
}

/** The notes, each with the row that it belongs to. */
function notesIn({ labels, lanes }: Picture): readonly Part[] {
  return labels.flatMap((label) => {
    const lane = lanes.find(({ brokerId }) => label.key === `${label.testId} ${brokerId}`);
    return lane === undefined ? [] : { ...labelPart(label), inside: lane.box };
  });
}

/** Everything with words. */
export function wordParts(picture: Picture): readonly Part[] {
  const notes = notesIn(picture);
  return [
    ...textParts(picture.ruler),
    ...(picture.bar === null
      ? []
      : [
          { name: picture.bar.label.text, box: picture.bar.button },
          ...textParts([picture.bar.name]),
        ]),
    ...picture.cards.flatMap(({ heading, rows, box }) =>
      textParts([...heading, ...rows.flatMap(({ texts }) => texts)], box),
    ),
    ...picture.lanes.flatMap(({ head, details, elsewhere, box }) =>
      textParts([...head, ...details, ...(elsewhere === null ? [] : [elsewhere])], box),
    ),
    ...picture.watermarks.flatMap(({ flag }) => (flag === null ? [] : labelPart(flag))),
    ...picture.labels.map(labelPart).filter(({ box }) => !notes.some((note) => note.box === box)),
    ...notes,
    ...picture.flights.flatMap(({ label }) => (label === null ? [] : labelPart(label))),
  ];
}

function isInside(box: Box, outer: Box): boolean {
  return overlapArea(box, grow(outer, 1)) >= box.width * box.height - 0.01;
}

/** Parts have text, which nothing may cover. Marks may cross each other. */
export function collisionsOf(parts: readonly Part[], marks: readonly Part[], stage: Box): string[] {
  const problems = [...parts, ...marks]
    .filter(({ box, inside = stage }) => !isInside(box, inside) || !isInside(box, stage))
    .map(({ name }) => `${name} is clipped`);
  parts.forEach((one, index) => {
    const inner = grow(one.box, -1);
    for (const other of parts.slice(index + 1))
      if (intersects(inner, other.box)) problems.push(`${one.name} overlaps ${other.name}`);
    for (const mark of marks)
      if (intersects(inner, mark.box) && !mark.coveredBy?.some((box) => box === one.inside))
        problems.push(`${mark.name} crosses ${one.name}`);
  });
  return problems;
}

/** `notesMax` is the most notes that a row may have. */
export function problemsOf(picture: Picture, notesMax = 1): readonly string[] {
  const { layout, lanes, flights, links } = picture;
  const stage = { x: 0, y: 0, width: layout.width, height: layout.height };
  const parts: readonly Part[] = [
    ...wordParts(picture),
    ...lanes.flatMap(({ cells, box: inside }) =>
      cells.map(({ text, box, truncated }) => ({
        name: `record ${text}`,
        box,
        inside: truncated ? stage : inside,
      })),
    ),
    ...picture.pins.map(({ follower, box }) => ({ name: `pin ${follower}`, box })),
    ...flights.flatMap(({ cargo }) =>
      cargo === null ? [] : { name: `record ${cargo.text} in flight`, box: cargo.box },
    ),
  ];
  const around = (point: { x: number; y: number }, radius: number): Box =>
    grow({ ...point, width: 0, height: 0 }, radius);
  const marks: readonly Part[] = [
    ...flights.flatMap(({ arrow, bar, tip, dot, description: name }) =>
      [
        ...arrow.parts.flatMap((path) => corridorOf(path, 1)),
        bar ?? around(tip, 1),
        around(dot === null ? tip : centerOf(dot), 1),
      ].map((box) => ({ name, box })),
    ),
    ...links
      .filter(({ state }) => state !== 'open')
      .flatMap(({ arrow, sign, description: name }) =>
        [...arrow.parts.flatMap((path) => corridorOf(path, 1)), around(sign, SIGN_RADIUS - 2)].map(
          (box) => ({ name, box }),
        ),
      ),
  ];
  const problems = collisionsOf(parts, marks, stage);
  const notes = notesIn(picture);
  for (const { brokerId, box } of lanes)
    if (notes.filter(({ inside }) => inside === box).length > notesMax)
      problems.push(`broker ${brokerId} has several notes`);
  return problems;
}

/** The words on the stage, without numbers and records. */
export function wordsOn(picture: Picture): readonly string[] {
  const values = new Set(picture.lanes.flatMap(({ cells }) => cells.map(({ text }) => text)));
  return wordParts(picture)
    .flatMap(({ name }) => name.replace(/“[^”]*”/g, '').split(' '))
    .filter((word) => /\p{L}/u.test(word) && !values.has(word));
}
