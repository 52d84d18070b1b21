/** What a keyframe is about. The subject adds notes and a halo. It never changes how anything else looks. */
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
  /** Internals: everything is drawn. */
  readonly isComplete: boolean;
  /** Of the internals that have room, those that are drawn. */
  readonly internals: readonly Internal[];
  /** The picture points at its subject. While it plays it does not, or it would flicker. */
  readonly isFocused: boolean;
  /** The outcome of a Try it, which leaves out the controller's traffic unless that is its subject. */
  readonly isOutcome: boolean;
  /** The id of a selected message in flight. */
  readonly selected: number | null;
  /** The highlights whose own marks, such as heartbeats or sequence numbers, are added to the picture. */
  readonly added: readonly Highlight[];
}

export interface Attention {
  /** The words are about the whole cluster, not about this frame. */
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
  // A story's step keeps the controller's traffic within reach, but says nothing about it.
  const highlights = subject.highlights.filter(
    (highlight, place) =>
      place === 0 || !isStoryStep({ use, isNamed }) || !ASIDE.includes(highlight),
  );
  const complete = isComplete(available);
  const internals = available.filter(
    (each) => complete || (staging.internals?.includes(each) ?? true),
  );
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
    internals,
    isOutcome: staging.isTryIt === true && isStop && isNamed && !complete,
    isFocused: isStop && !isOverview,
    added: [
      ...named.filter(
        (highlight) => highlights.includes(highlight) || !subject.highlights.includes(highlight),
      ),
      ...(isStop ? highlights : []),
      ...(internals.includes('producerState') ? (['sequenceNumbers'] as const) : []),
    ],
    withheld: complete ? [] : withheld,
    unusedCards: complete ? [] : unusedCards,
  };
}

export function isAbout({ highlights }: Emphasis, ...wanted: Highlight[]): boolean {
  return wanted.some((highlight) => highlights.includes(highlight));
}

/** Whether the picture ends a step of a run that nobody has written words for. */
export function isStoryStep({ use, isNamed }: Pick<Emphasis, 'use' | 'isNamed'>): boolean {
  return use === 'free play' && isNamed;
}
