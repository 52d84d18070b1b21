/** Chooses the cards and tiles of a picture. */
import type { Flight } from '#core/flight';
import type { Topic } from '#core/subject';
import type { CardName, FrameData } from '#worker/protocol/index';
import { bottomOf, rightOf, type Box } from '../../../ui/layout/geometry';
import { withConsumers, withProducers } from './applications';
import { listCard, stripCard, type Card, type CardContent, type Row } from './cards';
import { consumerContent, producerContent } from './clients';
import { controllerContent } from './controller';
import { isAbout, type Emphasis } from './emphasis';
import type { StageLayout } from './layout';
import { leastTilesHeight, TILE_ROW, tileCards } from './tiles';
import type { Wording } from './wording';
import { consumerPlace } from './zones';

const TOPICS_OF: Readonly<Record<CardName, readonly Topic[]>> = {
  producer: ['producer', 'produce'],
  consumer: ['consumer', 'read'],
  controller: ['controller', 'alterPartition', 'metadata', 'heartbeats', 'operator'],
};

/** In a lesson, the controller's card has these rows only if a step is about them. */
const ROW_TOPICS: Readonly<Record<string, readonly Topic[]>> = {
  fenced: ['heartbeats', 'leaderEpoch'],
};

export function cardsOf(
  frame: FrameData,
  layout: StageLayout,
  emphasis: Emphasis & { readonly wording?: Wording | undefined },
  flights: readonly Flight[],
): readonly Card[] {
  if (!layout.hasCards) return [];
  const { view } = frame;
  const { stacked, controller: box } = layout;
  const { internals } = emphasis;
  const draw = (name: CardName, place: Box, contentOf: () => CardContent): Card[] => {
    const isTrimmed = name !== 'controller' || layout.internals.length === 0;
    if (emphasis.unusedCards.includes(name) && isTrimmed) return [];
    const usual = isTrimmed ? trimmed(name, contentOf(), emphasis) : contentOf();
    const content = emphasis.wording?.card(usual, frame) ?? usual;
    return [
      stacked && name === 'controller'
        ? stripCard(content, place)
        : listCard(content, place, place.height > 80),
    ];
  };

  const wholeRow = { ...layout.producer, width: rightOf(layout.consumer) - layout.producer.x };
  // The card need not repeat an error that is in the picture.
  const namesError = !flights.some(
    ({ message, state }) => state === 'failed' && message.kind.startsWith('Produce'),
  );
  const event = emphasis.isStop ? frame.event : null;
  const isAlone = stacked && emphasis.unusedCards.includes('consumer');
  const clients = [
    ...draw('producer', isAlone ? wholeRow : layout.producer, () =>
      withProducers(producerContent(frame, internals, namesError), view, { namesError, event }),
    ),
    ...draw('consumer', consumerPlace(view, layout), () =>
      withConsumers(consumerContent(frame), frame),
    ),
  ];
  const thirdIn = (place: Box | null): Card[] =>
    place === null || !layout.hasThirdCard
      ? []
      : draw('controller', place, () =>
          controllerContent(view, {
            internals,
            added: emphasis.added,
            showsEpoch: emphasis.coloursEpochs,
            compact: stacked,
          }),
        );

  const tiles = frame.tiles.filter(({ isPinned }) => isPinned || emphasis.isStop);
  if (tiles.length === 0) return [...clients, ...thirdIn(box)];
  if (stacked) {
    // A step's tiles take the place of the cards that it is not about.
    const needsClients = isAbout(emphasis, ...TOPICS_OF.producer, ...TOPICS_OF.consumer);
    const height = tiles.length * TILE_ROW;
    if (layout.tiles !== null && layout.tiles.height >= height)
      return [...clients, ...thirdIn(box), ...tileCards(tiles, layout.tiles)];
    return needsClients && box !== null
      ? [...clients, ...tileCards(tiles, { ...box, y: Math.min(box.y, layout.height - height) })]
      : [...tileCards(tiles, wholeRow), ...thirdIn(box)];
  }
  if (box === null) return clients;
  const hasTraffic =
    view.links.some(({ from, to }) => from === 'controller' || to === 'controller') ||
    !emphasis.isFocused ||
    isAbout(emphasis, ...TOPICS_OF.controller.slice(1));
  const x = hasTraffic
    ? box.x
    : Math.min(box.x, Math.max(rightOf(layout.cluster) + 40, rightOf(box) - 220));
  const area = { ...box, x, width: rightOf(box) - x };
  // The controller's card drops rows, and then gives way, before a tile does.
  const left = box.height - leastTilesHeight(tiles, area.width) - 8;
  const [above] = left >= 60 ? thirdIn({ ...box, height: left }) : [];
  const y = above === undefined ? box.y : bottomOf(above.box) + 8;
  return [
    ...clients,
    ...(above === undefined ? [] : [above]),
    ...tileCards(tiles, { ...area, y, height: bottomOf(box) - y }),
  ];
}

/** A card without what a whole lesson can do without. */
function trimmed(
  name: CardName,
  content: CardContent,
  { lessonTopics, isComplete }: Emphasis,
): CardContent {
  if (lessonTopics.length === 0 || isComplete) return content;
  const hasRead = content.rows.some(({ key }) => key === 'last-read');
  const matters = ({ key }: Row): boolean =>
    name === 'consumer'
      ? key !== 'readable' || !hasRead
      : (ROW_TOPICS[key]?.some((topic) => lessonTopics.includes(topic)) ?? true);
  return { ...content, rows: content.rows.filter(matters) };
}
