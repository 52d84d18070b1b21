/** Chooses the cards of a picture. */
import type { Flight } from '#core/flight';
import type { Highlight } from '#core/subject';
import type { CardName, FrameData } from '#worker/protocol/index';
import { bottomOf, type Box } from '../../../ui/layout/geometry';
import { withConsumers, withProducers } from './applications';
import { listCard, stripCard, type Card, type CardContent, type Row } from './cards';
import { consumerContent, producerContent } from './clients';
import { controllerContent } from './controller';
import { linesHeight } from './controls';
import { isAbout, isStoryStep, type Emphasis } from './emphasis';
import type { StageLayout } from './regions';
import type { Wording } from './wording';

/** The least height of the controller's card, which then shows its title alone. */
const LEAST_CARD_HEIGHT = 28;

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

  if (stacked || box === null) return [...clients, ...thirdIn(box)];
  // While no request is rejected, the comparison's place is free for the controller's internals.
  const y = emphasis.isComplete && !emphasis.isRejecting ? (comparison ?? box).y : box.y;
  const height = bottomOf(box) - y;
  return [...clients, ...(height >= LEAST_CARD_HEIGHT ? thirdIn({ ...box, y, height }) : [])];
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
