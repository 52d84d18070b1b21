/** What makes a still hard to read. It looks only at the shapes, and knows nothing of how they were placed. */
import { endsOf, isFetch } from '#core/flight';
import type { FrameData } from '#worker/protocol/index';
import { grow, type Box } from '../../../../ui/layout/geometry';
import { boxAt, square } from '../free-space';
import { intersects, overlapArea, textBox, type Label, type Text } from '../labels';
import { SIGN_RADIUS } from '../links';
import { pointAlong } from '../paths';
import type { RequestMark } from '../requests';
import type { Drawn } from './pictures';

export interface Part {
  readonly name: string;
  readonly box: Box;
  /** The box that it must stay in, if that is not just the stage. */
  readonly inside?: Box | undefined;
  /** The broker that a note is about. */
  readonly row?: number;
}

export function textParts(texts: readonly Text[], inside?: Box): readonly Part[] {
  return texts.map((text) => ({ name: text.text, box: textBox(text), inside }));
}

function wordsIn(texts: readonly Text[]): string {
  return texts.map(({ text }) => text).join(' ');
}

export function requestPart(request: RequestMark): Part {
  return { name: wordsIn(request.texts) || 'envelope', box: boxAt(request, request) };
}

export function labelPart({ lines, box }: Label): Part {
  return { name: lines.map(({ text }) => text).join(' '), box };
}

/** The notes, each with the row that it belongs to. */
function notesIn({ labels, lanes }: Drawn): readonly Part[] {
  return labels.flatMap((label) => {
    const lane = lanes.find(({ brokerId }) => label.key === `${label.testId} ${brokerId}`);
    return lane === undefined ? [] : { ...labelPart(label), row: lane.brokerId };
  });
}

/** Everything with words. */
function wordParts(picture: Drawn): readonly Part[] {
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
    ...[...picture.progress, ...picture.conditions].flatMap(({ texts }) => textParts(texts)),
    ...picture.comparisons.map(({ box, texts }) => ({ name: wordsIn(texts), box })),
    ...picture.requests.map(requestPart),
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
      if (intersects(inner, mark.box)) problems.push(`${mark.name} crosses ${one.name}`);
  });
  return problems;
}

/** `notesMax` is the most notes that a row may have: a ring, and one other. */
export function problemsOf(picture: Drawn, notesMax = 2): readonly string[] {
  const { layout, lanes, fetches, gates, links } = picture;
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
    ...fetches.map((fetch) => ({
      name: fetch.key,
      box: boxAt(pointAlong(fetch.line, fetch.reach), fetch),
    })),
  ];
  const marks: readonly Part[] = [
    ...links.flatMap((link) =>
      link.state === 'open'
        ? []
        : { name: link.description, box: boxAt(link, square(2 * SIGN_RADIUS)) },
    ),
    ...gates.map((gate) => ({
      name: 'a gate',
      box: boxAt(
        gate,
        gate.isUpright ? { width: 2, height: gate.size } : { width: gate.size, height: 0 },
      ),
    })),
  ];
  const problems = collisionsOf(parts, marks, stage);
  const notes = notesIn(picture);
  for (const { brokerId, box } of lanes) {
    const own = notes.filter(({ row }) => row === brokerId);
    if (own.length > notesMax) problems.push(`broker ${brokerId} has too many notes`);
    for (const note of own)
      if (!intersects(note.box, grow(box, 3))) problems.push(`${note.name} is not at its row`);
  }
  return problems;
}

/** The words on the stage, without numbers and records. */
export function wordsOn(picture: Drawn): readonly string[] {
  const values = new Set(picture.lanes.flatMap(({ cells }) => cells.map(({ text }) => text)));
  return wordParts(picture)
    .flatMap(({ name }) => name.replace(/“[^”]*”/g, '').split(' '))
    .filter((word) => /\p{L}/u.test(word) && !values.has(word));
}

/** The fetches, proposals and parts of a rejection that a frame has, and that found no room. */
export function missingFrom(picture: Drawn, { transition, view }: FrameData): readonly string[] {
  const drawn = [...picture.fetches, ...picture.requests.filter(({ form }) => form !== 'envelope')];
  const errors = errorsIn(picture);
  return transition.flights.flatMap(({ key, message, check }) => {
    const isDown = view.brokers.some(
      ({ brokerId, state }) =>
        brokerId === endsOf(message).requester && (state === 'crashed' || state === 'stopped'),
    );
    if (isFetch(message) && isDown) return [];
    const matters = isFetch(message) || message.kind.startsWith('AlterPartition') || check !== null;
    return [
      ...(matters && !drawn.some((mark) => mark.key === key) ? [key] : []),
      ...(check?.error && !errors.includes(check.error) ? [check.error] : []),
      ...(check?.error && check.comparison && picture.comparisons.length === 0
        ? ['a comparison']
        : []),
    ].map((name) => `no room for ${name}`);
  });
}

/** The names of the errors in a picture, in comparisons and in labels. */
export function errorsIn({ comparisons, labels }: Drawn): readonly string[] {
  return [
    ...comparisons.map(({ texts }) => texts.slice(3)),
    ...labels.flatMap(({ testId, lines }) => (testId === 'rejection-error' ? [lines] : [])),
  ]
    .map((lines) => lines.flatMap(({ text, tone }) => (tone === 'bad' ? text : [])).join(''))
    .filter((name) => name !== '');
}
