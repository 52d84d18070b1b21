/** Which parts of the stage are at full strength, which recede, and which are not drawn at all. */
import type { BrokerId } from '../../../../core/ids';
import { INTERNALS, type Internal } from '../../../../core/internals';
import type { Topic } from '../../../../core/subject';
import type { FrameData, Staging, Subject } from '../../../../worker/protocol';
import type { Box } from '../../../ui/layout/geometry';
import type { Line } from './labels';
import type { Path } from './paths';

/** One of the two stills that a lesson's motion passes between, with the keys of its marks. */
export interface PassageEnd {
  readonly emphasis: Emphasis;
  readonly marks: readonly string[];
  /** The places of its arrows and their labels. */
  readonly ways?: readonly {
    key: string;
    path: Path;
    label: Box | null;
  }[];
}

export interface Emphasis extends Pick<
  Staging,
  'use' | 'named' | 'withheld' | 'unusedCards' | 'lessonTopics' | 'coloursEpochs'
> {
  readonly isAtRest: boolean;
  /** Playback is between two stills of a lesson, and has the subjects of both. */
  readonly isPassing: boolean;
  /** The still ahead and the one behind, once they are laid out. */
  readonly ends: readonly PassageEnd[];
  /** Internals: everything is drawn. */
  readonly isComplete: boolean;
  /** What is not part of the subject recedes. While free play runs nothing does, or the picture would flicker. */
  readonly isFocused: boolean;
  readonly topics: readonly Topic[];
  readonly brokers: readonly BrokerId[];
  readonly isNamed: boolean;
  /** The id of a selected message in flight. In a still, it and its brokers stand out instead of the frame's. */
  readonly selected: number | null;
  /** The topics whose own marks, such as heartbeats or sequence numbers, are added to the picture. */
  readonly added: readonly Topic[];
}

export function isComplete(internals: readonly Internal[]): boolean {
  return internals.length === INTERNALS.length;
}

/** `shown` is the frame whose state is drawn on the way to `frame`. */
export function emphasisOf(given: {
  frame: FrameData;
  shown: FrameData;
  internals: readonly Internal[];
  isAtRest: boolean;
  /** The user steps from frame to frame, so the picture is in focus also between them. */
  isStepping?: boolean;
  /** The words are about the whole cluster, not about this frame. */
  isOverview?: boolean;
  /** The id of the message that the user has selected. */
  selected?: number | null;
}): Emphasis {
  const {
    frame,
    shown,
    internals,
    isAtRest,
    isStepping = false,
    isOverview = false,
    selected,
  } = given;
  const { named, use, withheld, unusedCards, lessonTopics, coloursEpochs } = frame.staging;
  const complete = isComplete(internals);
  const passage = isAtRest || isStepping || complete ? undefined : frame.passage;
  const isHeld = isAtRest || isStepping || passage !== undefined;
  const { topics, isNamed, ...subject } =
    passage === undefined
      ? (isStepping ? frame : shown).subject
      : joined(passage.subject, passage.from.subject);
  const message = isAtRest ? frame.view.messages.find(({ id }) => id === selected) : undefined;
  const brokers =
    message === undefined
      ? subject.brokers
      : [message.from, message.to].filter((end) => typeof end === 'number');
  // While nothing happens, the whole cluster is the subject.
  const hasSubject = topics.length > 0 || brokers.length < frame.view.brokers.length;
  const showsEpochs =
    use !== 'lesson' ||
    internals.includes('epochCache') ||
    (lessonTopics.length === 0 ? shown.view.partition.leaderEpoch > 0 : coloursEpochs);
  return {
    isAtRest,
    isPassing: passage !== undefined,
    ends: [],
    lessonTopics: use === 'lesson' ? lessonTopics : [],
    coloursEpochs: coloursEpochs || complete,
    isComplete: complete,
    isFocused: isHeld && hasSubject && !complete && !isOverview,
    use,
    named,
    topics,
    brokers,
    isNamed,
    selected: message?.id ?? null,
    added: [
      ...named,
      ...(isHeld ? topics : []),
      ...(internals.includes('producerState') ? (['sequenceNumbers'] as const) : []),
      ...(showsEpochs ? (['leaderEpoch'] as const) : []),
    ],
    withheld: complete ? [] : withheld,
    unusedCards: complete ? [] : unusedCards,
  };
}

function joined(ahead: Subject, behind: Subject): Subject {
  return {
    ...ahead,
    topics: [...new Set([...ahead.topics, ...behind.topics])],
    brokers: [...new Set([...ahead.brokers, ...behind.brokers])],
  };
}

/** False for a mark that would appear only for the motion between two stills. */
export function isInAStill({ ends }: Emphasis, mark: string): boolean {
  return ends.length === 0 || ends.some(({ marks }) => marks.includes(mark));
}

export function isAbout({ topics }: Emphasis, ...wanted: Topic[]): boolean {
  return wanted.some((topic) => topics.includes(topic));
}

/** Whether a mark that belongs to these topics recedes. */
export function recedes(emphasis: Emphasis, ...topics: Topic[]): boolean {
  return emphasis.isFocused && !isAbout(emphasis, ...topics);
}

/** Whether such a mark is not drawn at all. That is decided once for a lesson, by the subjects that its author has named. */
export function isLeftOut(emphasis: Emphasis, ...topics: Topic[]): boolean {
  return (
    emphasis.isNamed &&
    recedes(emphasis, ...topics) &&
    !topics.some((topic) => emphasis.lessonTopics.includes(topic))
  );
}

export function brokerRecedes({ isFocused, brokers }: Emphasis, brokerId: BrokerId): boolean {
  return isFocused && !brokers.includes(brokerId);
}

/** Receded text is grey, not faded, so that it keeps its contrast. */
export function greyed<Given extends Line>(line: Given): Given {
  return { ...line, tone: 'ink2', bold: false };
}
