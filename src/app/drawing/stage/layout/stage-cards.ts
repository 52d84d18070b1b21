/** Chooses the cards and tiles of a picture. */
import type { Flight } from '#core/flight';
import type { Highlight } from '#core/subject';
import type { CardName, FrameData } from '#worker/protocol/index';
import { bottomOf, rightOf, type Box } from '../../../ui/layout/geometry';
import { withConsumers, withProducers } from './applications';
import { listCard, stripCard, type Card, type CardContent, type Row } from './cards';
import { consumerContent, producerContent } from './clients';
import { controllerContent } from './controller';
import { linesHeight } from './controls';
import { isAbout, isStoryStep, type Emphasis } from './emphasis';
import type { StageLayout } from './regions';
import { leastTilesHeight, TILE_ROW, tileCards } from './tiles';
import type { Wording } from './wording';

const CARD_GAP = 8;
/** Metric tiles need this multiple of their least height to show their values in a large font. */
const TILE_COMFORT = 1.4;
/** The least height of the controller's card with its usual rows, and with its title alone. */
const LEAST_CARD = { rows: 84, title: 28 };

/** The rows of the controller's card that a lesson shows only if one of its steps has one of these highlights. */
const ROW_HIGHLIGHTS: Readonly<Record<string, readonly Highlight[]>> = {
  fenced: ['heartbeats', 'leaderEpoch'],
};

export function cardsOf(
  frame: FrameData,
  layout: StageLayout,
  emphasis: Emphasis & { readonly wording?: Wording | undefined; readonly isRejecting: boolean },
  flights: readonly Flight[],
): readonly Card[] {
  if (!layout.hasCards) return [];
  const { view } = frame;
  const { stacked, controller: box, comparison } = layout;
  const { internals } = emphasis;
  const controlsHeightOf = (name: CardName): number =>
    name === 'consumer'
      ? 0
      : linesHeight(layout.controls, layout.scale, layout.controls?.[name] ?? 0);
  const draw = (name: CardName, place: Box, contentOf: () => CardContent): Card[] => {
    const isTrimmed = name !== 'controller' || layout.internals.length === 0;
    if (emphasis.unusedCards.includes(name) && isTrimmed) return [];
    const usual = isTrimmed ? trimmed(name, contentOf(), emphasis) : contentOf();
    const content = emphasis.wording?.card(usual, frame) ?? usual;
    return [
      stacked && name === 'controller'
        ? stripCard(content, place)
        : listCard(
            { ...content, controlsHeight: controlsHeightOf(name) },
            place,
            place.height > 80,
          ),
    ];
  };

  const wholeRow = { ...layout.producer, width: rightOf(layout.consumer) - layout.producer.x };
  // The producer's card omits an error that a failed request already shows, or that the step is not about.
  const isAside = isStoryStep(emphasis) && !isAbout(emphasis, 'produce', 'producer');
  const namesError =
    !isAside &&
    !flights.some(({ message, state }) => state === 'failed' && message.kind.startsWith('Produce'));
  const event = emphasis.isStop ? frame.event : null;
  const clients = [
    ...draw('producer', layout.producer, () =>
      withProducers(producerContent(frame, internals, namesError), view, { namesError, event }),
    ),
    ...draw('consumer', layout.consumer, () => withConsumers(consumerContent(frame), frame)),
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
            isNarrow: stacked || place.width < 145,
          }),
        );

  const tiles = frame.tiles.filter(({ isPinned }) => isPinned || emphasis.isStop);
  if (stacked) {
    const height = tiles.length * TILE_ROW;
    if (tiles.length === 0 || (layout.tiles !== null && layout.tiles.height >= height))
      return [...clients, ...thirdIn(box), ...(layout.tiles ? tileCards(tiles, layout.tiles) : [])];
    // A step's metric tiles take the comparison's place, and replace the controller's card too if they need its height.
    const area = { ...wholeRow, y: Math.min(comparison?.y ?? 0, layout.height - height - 2) };
    const isCovered = box !== null && area.y + height > box.y;
    return [...clients, ...(isCovered ? [] : thirdIn(box)), ...tileCards(tiles, area)];
  }
  if (box === null) return clients;
  const heightOf = (own: typeof tiles): number =>
    own.length === 0 ? 0 : leastTilesHeight(own, box.width) + CARD_GAP;
  // While no request is rejected, the comparison's place is free for the controller's internals, or for one metric tile.
  const above =
    emphasis.isRejecting || comparison === null
      ? null
      : { ...box, y: comparison.y, height: box.y - comparison.y };
  const y = above && emphasis.isComplete ? above.y : box.y;
  const isCrowded =
    above !== null && y === box.y && box.height - TILE_COMFORT * heightOf(tiles) < LEAST_CARD.rows;
  const first = isCrowded ? tileCards(tiles.slice(0, 1), above) : [];
  const rest = tiles.slice(first.length);
  // The metric tiles have priority: the controller's card drops rows, and then disappears, to make space for them.
  const left = bottomOf(box) - y - heightOf(rest);
  const third = left >= LEAST_CARD.title ? thirdIn({ ...box, y, height: left }) : [];
  const top = third[0] === undefined ? y : bottomOf(third[0].box) + CARD_GAP;
  return [
    ...clients,
    ...third,
    ...first,
    ...tileCards(rest, { ...box, y: top, height: bottomOf(box) - top }),
  ];
}

/** Removes the rows of a card that no step of the lesson needs. */
function trimmed(
  name: CardName,
  content: CardContent,
  { lessonHighlights, isComplete }: Emphasis,
): CardContent {
  if (lessonHighlights.length === 0 || isComplete) return content;
  const hasRead = content.rows.some(({ key }) => key === 'last-read');
  const matters = ({ key }: Row): boolean =>
    name === 'consumer'
      ? key !== 'readable' || !hasRead
      : (ROW_HIGHLIGHTS[key]?.some((highlight) => lessonHighlights.includes(highlight)) ?? true);
  return { ...content, rows: content.rows.filter(matters) };
}
