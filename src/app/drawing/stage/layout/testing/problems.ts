/** What makes a picture hard to read. It looks only at the shapes, and knows nothing of how they were placed. */
import { endsOf, isFetch, isResponse, type Flight } from '#core/flight';
import { highlightOfMessage } from '#core/subject';
import { defined } from '#core/testing/defined';
import type { FrameData } from '#worker/protocol/index';
import { boxAt, grow, square, type Box, type Point } from '../../../../ui/layout/geometry';
import {
  intersects,
  LINE_HEIGHT,
  overlapArea,
  textBox,
  widthOf,
  type Label,
  type Text,
} from '../labels';
import { isBlocked } from '../faults';
import { pointAlong } from '../paths';
import type { RequestMark } from '../requests';
import { SIGN_RADIUS } from '../sizes';
import type { Drawn } from './pictures';

export interface Part {
  readonly name: string;
  readonly box: Box;
  /** The box that it must stay in, if that is not just the stage. */
  readonly inside?: Box | undefined;
}

export function textParts(texts: readonly Text[], inside?: Box): readonly Part[] {
  return texts.map((text) => ({ name: text.text, box: textBox(text), inside }));
}

function wordsIn(texts: readonly Text[]): string {
  return texts.map(({ text }) => text).join(' ');
}

export function requestPart(request: RequestMark): Part {
  return { name: wordsIn(request.texts) || request.form, box: boxAt(request, request) };
}

export function labelPart({ lines, box }: Label): Part {
  return { name: lines.map(({ text }) => text).join(' '), box };
}

function shown<Mark extends { readonly counted: number }>(marks: readonly Mark[]): readonly Mark[] {
  return marks.filter(({ counted }) => counted === 0);
}

function labelsIn({ labels, watermarks }: Drawn): readonly Label[] {
  return [...labels, ...watermarks.flatMap(({ flag }) => flag ?? [])];
}

/** Everything with words, but the cards. */
function wordParts(picture: Drawn): readonly Part[] {
  const { bar, lanes, comparisons, requests } = picture;
  return [
    ...textParts(picture.ruler),
    ...(bar === null ? [] : [{ name: bar.label.text, box: bar.button }, ...textParts([bar.name])]),
    ...lanes.flatMap(({ head, epoch, details, elsewhere, box }) =>
      textParts([...head.texts, ...epoch, ...details, ...(elsewhere ? [elsewhere] : [])], box),
    ),
    ...labelsIn(picture).map(labelPart),
    ...[...picture.progress, ...picture.conditions].flatMap(({ texts }) => textParts(texts)),
    ...comparisons.map(({ box, texts }) => ({ name: wordsIn(texts), box })),
    ...shown(requests).map(requestPart),
  ];
}

function cardTexts({ heading, rows, box }: Drawn['cards'][number]): readonly Part[] {
  return textParts([...heading, ...rows.flatMap(({ texts }) => texts)], box);
}

function isInside(box: Box, outer: Box): boolean {
  return overlapArea(box, grow(outer, 1)) >= box.width * box.height - 0.01;
}

/** No part may cover another, or a mark. Marks may cross each other. */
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

/** The texts that leave their label, card, request or comparison. This holds between two frames too. */
export function overflowsOf(picture: Drawn): readonly string[] {
  const isSeen = ({ opacity = 1 }: { opacity?: number }): boolean => opacity > 0.05;
  const partsOf = (texts: readonly Text[], box: Box) => textParts(texts.filter(isSeen), box);
  return [
    ...labelsIn(picture).map(({ lines, box, ringSize = 0, isRingAbove = false }) => {
      const [width, height] = isRingAbove ? [0, ringSize] : [ringSize, 0];
      const needed = {
        width: width + Math.max(...lines.map(widthOf)),
        height: height + lines.length * LINE_HEIGHT,
      };
      return { name: lines[0]?.text, box: { ...box, ...needed }, inside: box };
    }),
    ...picture.cards.flatMap(({ heading, rows, box }) =>
      partsOf([...heading, ...rows.filter(isSeen).flatMap(({ texts }) => texts)], box),
    ),
    ...picture.requests.flatMap((each) => partsOf(each.texts, boxAt({ x: 0, y: 0 }, each))),
    // The two epochs come from their owners, in hexagons of their own.
    ...picture.comparisons.flatMap(({ texts, box }) =>
      partsOf(
        texts.filter(({ shape }) => shape === undefined),
        box,
      ),
    ),
  ].flatMap(({ name, box, inside = box }) =>
    isInside(box, inside) ? [] : `${name} leaves its box`,
  );
}

/** What overlaps on a whole frame. By design, a fetch stands in its own empty slot or card, or on the bars, and a gate on its receiver's edge. */
export function problemsOf(picture: Drawn): readonly string[] {
  const { layout, lanes, cards, fetches, gates, links, labels, crown } = picture;
  const stage = { x: 0, y: 0, width: layout.width, height: layout.height };
  const trays = shown(fetches).map((fetch) => ({ name: fetch.key, box: boxAt(fetch, fetch) }));
  const consumer = cards.find(({ name }) => name === 'consumer');
  const atHome = trays.filter(
    ({ name, box }) => name.startsWith('Fetch client') && consumer && isInside(box, consumer.box),
  );
  const controls = picture.controls.flatMap(({ key, box, isFree }) =>
    isFree ? { name: key, box } : [],
  );
  const onCards: readonly string[] = cards.map(({ name }) => name);
  const crowns = [crown ?? [], ...lanes.map((lane) => lane.crown ?? [])].flat();
  const things: readonly Part[] = [
    ...wordParts(picture),
    ...lanes.flatMap(({ brokerId, head, cells, slot, edges, box: inside }) => [
      { name: `badge ${brokerId}`, box: boxAt(head.badge, square(2 * head.badge.size)), inside },
      ...cells.map(({ text, box }) => ({ name: `record ${text}`, box, inside })),
      ...edges.map((edge) => ({
        name: `edge ${brokerId}`,
        box: boxAt(edge, edge.highWatermark === null ? { width: 6, height: 12 } : square(28)),
        inside,
      })),
      ...(slot === null ||
      trays.some(({ name, box }) => name.startsWith(`Fetch ${brokerId} `) && intersects(box, slot))
        ? []
        : [{ name: `slot ${brokerId}`, box: slot, inside }]),
    ]),
    ...crowns.map((each) => ({
      name: 'a crown',
      box: boxAt(each, { width: 16 * each.size, height: 10 * each.size }),
    })),
    ...trays.filter((tray) => !atHome.includes(tray)),
    ...controls.filter(({ name }) => !onCards.includes(name)),
    ...links.flatMap((link) =>
      link.state === 'open'
        ? []
        : { name: link.description, box: boxAt(link, square(2 * SIGN_RADIUS)) },
    ),
  ];
  const bars = gates.map(({ x, y, size, isUpright }) => ({
    name: 'a gate',
    box: boxAt({ x, y }, isUpright ? { width: 4, height: size } : { width: size, height: 4 }),
  }));
  const notes = lanes.flatMap(({ brokerId, box }) => {
    const own = labels.filter(({ key, testId }) => key === `${testId} ${brokerId}`);
    return [
      ...(own.length > 1 ? [`broker ${brokerId} has too many notes`] : []),
      ...own.flatMap((note) => (isInside(note.box, box) ? [] : `${note.key} is not in its row`)),
    ];
  });
  return [
    ...collisionsOf(
      [
        ...things,
        ...cards,
        ...(picture.miniMap ? [{ name: 'the mini-map', box: picture.miniMap.bar }] : []),
      ],
      [],
      stage,
    ),
    ...collisionsOf([...things, ...bars], [], stage).filter((problem) =>
      problem.includes('a gate'),
    ),
    ...collisionsOf(
      [...cards, ...lanes.map(({ brokerId, box }) => ({ name: `row ${brokerId}`, box }))],
      [],
      stage,
    ),
    ...cards.flatMap((card) =>
      collisionsOf(
        [
          ...cardTexts(card),
          ...controls.flatMap((each) =>
            each.name === card.name ? { ...each, inside: card.box } : [],
          ),
        ],
        atHome,
        stage,
      ),
    ),
    ...overflowsOf(picture),
    ...notes,
  ];
}

/** The words on the stage, without numbers and records. */
export function wordsOn(picture: Drawn): readonly string[] {
  const values = new Set(picture.lanes.flatMap(({ cells }) => cells.map(({ text }) => text)));
  return [...wordParts(picture), ...picture.cards.flatMap(cardTexts)]
    .flatMap(({ name }) => name.replace(/“[^”]*”/g, '').split(' '))
    .filter((word) => /\p{L}/u.test(word) && !values.has(word));
}

/**
 * The fetches, proposals and parts of a rejection that are neither drawn nor counted, and the subject of a step if none of its requests is drawn.
 * A fetch may be left out if its follower is down or has moved on, if a fault's sign stands for it, or if a consumer only waits.
 */
export function missingFrom(
  picture: Drawn,
  { transition, view, subject }: FrameData,
): readonly string[] {
  const isCounted = ({ x, y }: Point): boolean =>
    shown(picture.fetches).some((other) => other.x === x && other.y === y);
  const drawn = [...picture.fetches.filter(isCounted), ...picture.requests];
  const errors = errorsIn(picture);
  const isSubject = ({ message }: Flight): boolean =>
    subject.isNamed && highlightOfMessage(message) === subject.highlights[0];
  const needed = transition.flights.filter((flight) => {
    const { message, check, state } = flight;
    const { requester, receiver } = endsOf(message);
    const follower = view.brokers.find(({ brokerId }) => brokerId === requester);
    if (!isFetch(message)) return true;
    if (follower === undefined) return state !== 'waiting' || isSubject(flight);
    const isDown = follower.state === 'crashed' || follower.state === 'stopped';
    const isGivenUp = state === 'waiting' && follower.believes?.leader !== receiver;
    const hasSign =
      check === null &&
      isBlocked(view, [requester, receiver]) &&
      picture.links.some(({ state: own }) => own === 'cut' || own === 'held');
    return !isDown && !isGivenUp && !hasSign;
  });
  const ofSubject = needed.filter((each) => isSubject(each) && each.state !== 'delivered');
  const showsSubject = shown([...picture.fetches, ...picture.requests]).some((mark) =>
    ofSubject.some(({ key }) => key === mark.key),
  );
  return [
    ...(ofSubject.length > 0 && !showsSubject ? [`the subject ${ofSubject[0]?.key}`] : []),
    ...needed.flatMap(({ key, message, check }) => {
      const matters =
        isFetch(message) || message.kind.startsWith('AlterPartition') || check !== null;
      return [
        ...(matters && !drawn.some((mark) => mark.key === key) ? [key] : []),
        ...(check?.error && !errors.includes(check.error) ? [check.error] : []),
        ...(check?.error && check.comparison && picture.comparisons.length === 0
          ? ['a comparison']
          : []),
      ];
    }),
  ].map((name) => `no room for ${name}`);
}

/** The fetches that are drawn as if they had passed a fault: tied across its sign, or at a broker that they cannot reach. */
export function crossingsIn(picture: Drawn, { transition }: FrameData): readonly string[] {
  return shown(picture.fetches).flatMap(({ key, line, reach, isTied, isConsumers }) => {
    const { message, state } = defined(transition.flights.find((each) => each.key === key));
    const ends = [message.from, message.to];
    const sign = picture.links.find(
      (link) =>
        ['cut', 'held'].includes(link.state) && ends.includes(link.from) && ends.includes(link.to),
    );
    if (sign === undefined || isConsumers) return [];
    const isBeyond =
      reach === 1 || (pointAlong(line, reach).x > sign.x && pointAlong(line, 0).y === sign.y);
    const isKept = state === 'lost' && !isResponse(message);
    return isBeyond && (isTied || isKept) ? `${key} has passed a fault` : [];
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
