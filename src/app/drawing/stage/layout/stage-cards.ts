/** Chooses the cards and tiles of a picture, and which of them recede. */
import type { Topic } from '../../../../core/subject';
import type { CardName, FrameData } from '../../../../worker/protocol';
import { bottomOf, rightOf, type Box } from '../../../ui/layout/geometry';
import { withConsumers, withProducers } from './applications';
import { listCard, stripCard, type Card, type CardContent, type Row } from './cards';
import { consumerContent, producerContent } from './clients';
import { controllerContent } from './controller';
import { greyed, isAbout, recedes, type Emphasis } from './emphasis';
import type { StageLayout } from './layout';
import { tileCards } from './tiles';

const TOPICS_OF: Readonly<Record<CardName, readonly Topic[]>> = {
  producer: ['producer', 'produce'],
  consumer: ['consumer', 'read'],
  controller: ['controller', 'alterPartition', 'metadata', 'heartbeats', 'operator'],
};

export function cardsOf(
  frame: FrameData,
  layout: StageLayout,
  emphasis: Emphasis,
): readonly Card[] {
  if (!layout.hasCards) return [];
  const { view } = frame;
  const { internals, stacked } = layout;
  const tiles = frame.tiles.filter(({ isPinned }) => isPinned || emphasis.isAtRest);
  const hasNamedTiles = tiles.some(({ isPinned }) => !isPinned);
  const draw = (name: CardName, content: CardContent, box: Box): Card => {
    const isReceded = recedes(emphasis, ...TOPICS_OF[name]);
    const kept = isFolded(name, emphasis, internals.length > 0)
      ? folded(content, emphasis)
      : content;
    const shown = isReceded ? receded(kept) : emphasis.isFocused ? withPastReceded(kept) : kept;
    const card =
      stacked && name === 'controller'
        ? stripCard(shown, box)
        : listCard(shown, box, box.height > 80);
    return { ...card, outline: isReceded ? 'line' : emphasis.isFocused ? 'accent' : 'line2' };
  };

  const uses = (name: CardName): boolean => !emphasis.unusedCards.includes(name);
  const wholeRow = { ...layout.producer, width: rightOf(layout.consumer) - layout.producer.x };
  const namesError = !showsProduceError(frame, emphasis);
  const producer = withProducers(producerContent(frame, internals, namesError), view, namesError);
  const clients = [
    ...(uses('producer')
      ? [draw('producer', producer, stacked && !uses('consumer') ? wholeRow : layout.producer)]
      : []),
    ...(uses('consumer')
      ? [draw('consumer', withConsumers(consumerContent(frame), view), layout.consumer)]
      : []),
  ];
  const box = layout.controller;
  const content = controllerContent(view, { internals, added: emphasis.added, compact: stacked });
  const third = box === null || !layout.hasThirdCard ? [] : [draw('controller', content, box)];

  if (tiles.length === 0) return [...clients, ...third];
  // A step's tiles take the place of the cards that it is not about.
  if (stacked)
    return hasNamedTiles || layout.tiles === null
      ? [...tileCards(tiles, wholeRow), ...third]
      : [...clients, ...third, ...tileCards(tiles, layout.tiles)];
  if (box === null) return clients;
  const [above] = hasNamedTiles && recedes(emphasis, ...TOPICS_OF.controller) ? [] : third;
  const hasTraffic = !emphasis.isFocused || isAbout(emphasis, ...TOPICS_OF.controller.slice(1));
  const x = hasTraffic
    ? box.x
    : Math.min(box.x, Math.max(rightOf(layout.cluster) + 12, rightOf(box) - 220));
  const y = above === undefined ? box.y : bottomOf(above.box) + 8;
  const area = { x, y, width: rightOf(box) - x, height: bottomOf(box) - y };
  return [...clients, ...(above === undefined ? [] : [above]), ...tileCards(tiles, area)];
}

/** Whether the picture has the error response itself, so that the card need not repeat its name. */
function showsProduceError({ subject, transition }: FrameData, emphasis: Emphasis): boolean {
  const last = [...subject.arrivals, ...transition.flights.map(({ message }) => message)].findLast(
    ({ kind }) => kind.startsWith('Produce'),
  );
  return emphasis.isFocused && isAbout(emphasis, 'produce') && last?.summary.says === 'error';
}

/** In a lesson, a card that the step is not about is folded. The producer's opens while records travel. */
function isFolded(name: CardName, emphasis: Emphasis, hasInternals: boolean): boolean {
  const { use, isComplete, isFocused, named } = emphasis;
  if (use !== 'lesson' || isComplete || (name === 'controller' && hasInternals)) return false;
  if (isFocused) return !isAbout(emphasis, ...TOPICS_OF[name]);
  return (
    name !== 'producer' &&
    named.length > 0 &&
    !TOPICS_OF[name].some((topic) => named.includes(topic))
  );
}

/** A folded card keeps its title, the producer's newest record, any failure, and during playback a session that runs out. */
function folded(content: CardContent, { isFocused }: Emphasis): CardContent {
  const { name, subtitle, rows } = content;
  const stays = ({ bar, value, isPast }: Row): boolean =>
    isPast !== true &&
    (name === 'producer' || value?.tone === 'bad' || (bar !== undefined && !isFocused));
  return {
    ...content,
    subtitle: subtitle?.bold === true ? subtitle : null,
    rows: rows.filter(stays),
  };
}

function recededRow(row: Row): Row {
  return {
    ...row,
    name: greyed(row.name),
    ...(row.value && { value: greyed(row.value) }),
    notes: [],
    isNew: false,
  };
}

/** A receded card is grey and has no details. */
function receded(content: CardContent): CardContent {
  const rows = content.rows.filter(({ isOnlyNotes }) => isOnlyNotes !== true).map(recededRow);
  return {
    ...content,
    isReceded: true,
    subtitle: content.subtitle && greyed(content.subtitle),
    rows,
  };
}

function withPastReceded(content: CardContent): CardContent {
  return {
    ...content,
    rows: content.rows.map((row) => (row.isPast === true ? recededRow(row) : row)),
  };
}
