/** Decides what a keyframe emphasises. Its subject adds notes and a halo, and never changes how anything else looks. */
import { INTERNALS, type Internal } from '#core/internals';
import type { Highlight } from '#core/subject';
import type { FrameData } from '#worker/protocol/index';
import type { Keyframe } from './keyframe';

export interface Emphasis
  extends
    Pick<
      FrameData['staging'],
      'use' | 'withheld' | 'unusedCards' | 'lessonHighlights' | 'coloursEpochs'
    >,
    Pick<FrameData['subject'], 'highlights' | 'brokers' | 'isNamed'>,
    Pick<Keyframe, 'isStop' | 'isLeadIn'> {
  /** Whether all internals are switched on, so that nothing is withheld from the picture. */
  readonly isComplete: boolean;
  /** The internals that are drawn: a subset of those that the layout has kept space for. */
  readonly internals: readonly Internal[];
  /** Whether the subject gets its halo and notes. It is false during playback, where they would flicker. */
  readonly isFocused: boolean;
  /** Whether the picture is the outcome of a Try it. It then omits the controller's messages, unless they are the subject. */
  readonly isOutcome: boolean;
  /** The id of a selected message in flight. */
  readonly selected: number | null;
  /** The highlights whose own marks, such as heartbeats or sequence numbers, are added to the picture. */
  readonly added: readonly Highlight[];
}

export interface Attention {
  /** Whether the caption is about the whole cluster and not about this frame, so that no subject is emphasised. */
  readonly isOverview?: boolean;
  readonly selected?: number | null;
}

const ASIDE: readonly Highlight[] = ['metadata', 'heartbeats'];

export function isComplete(internals: readonly Internal[]): boolean {
  return internals.length === INTERNALS.length;
}

export function emphasisOf(
  { frame: { staging, subject }, isStop, isLeadIn }: Keyframe,
  available: readonly Internal[],
  { isOverview = false, selected = null }: Attention = {},
): Emphasis {
  const { named, use, withheld, unusedCards, lessonHighlights } = staging;
  const { brokers, isNamed } = subject;
  // A generated step drops metadata and heartbeats from its highlights, unless one of them is its main highlight.
  const highlights = subject.highlights.filter(
    (highlight, place) =>
      place === 0 || !isStoryStep({ use, isNamed }) || !ASIDE.includes(highlight),
  );
  const complete = isComplete(available);
  return {
    use,
    highlights,
    brokers,
    isNamed,
    isStop,
    isLeadIn,
    selected,
    lessonHighlights: use === 'lesson' ? lessonHighlights : [],
    coloursEpochs: staging.coloursEpochs || available.includes('epochCache'),
    isComplete: complete,
    internals: available,
    isOutcome: staging.isTryIt === true && isStop && isNamed && !complete,
    isFocused: isStop && !isOverview,
    added: [
      ...named.filter(
        (highlight) => highlights.includes(highlight) || !subject.highlights.includes(highlight),
      ),
      ...(isStop ? highlights : []),
      ...(available.includes('producerState') ? (['sequenceNumbers'] as const) : []),
    ],
    withheld: complete ? [] : withheld,
    unusedCards: complete ? [] : unusedCards,
  };
}

export function isAbout({ highlights }: Emphasis, ...wanted: Highlight[]): boolean {
  return wanted.some((highlight) => highlights.includes(highlight));
}

/** Whether the picture ends a step of a generated story, in a run that has no author's captions. */
export function isStoryStep({ use, isNamed }: Pick<Emphasis, 'use' | 'isNamed'>): boolean {
  return use === 'free play' && isNamed;
}
