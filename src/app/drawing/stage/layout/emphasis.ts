/** Which parts of the stage are at full strength, which recede, and which are not drawn at all. */
import type { BrokerId } from '../../../../core/ids';
import { INTERNALS, type Internal } from '../../../../core/internals';
import type { Topic } from '../../../../core/subject';
import type { FrameData, Staging } from '../../../../worker/protocol';
import type { Line } from './labels';

export interface Emphasis extends Pick<Staging, 'use' | 'named' | 'withheld' | 'unusedCards'> {
  readonly isAtRest: boolean;
  /** Internals: everything is drawn. */
  readonly isComplete: boolean;
  /** What is not part of the subject recedes. During playback nothing does, or the picture would flicker. */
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
  const { named, use, withheld, unusedCards } = frame.staging;
  const complete = isComplete(internals);
  const { topics, isNamed, ...subject } = (isStepping ? frame : shown).subject;
  const message = isAtRest ? frame.view.messages.find(({ id }) => id === selected) : undefined;
  const brokers =
    message === undefined
      ? subject.brokers
      : [message.from, message.to].filter((end) => typeof end === 'number');
  // While nothing happens, the whole cluster is the subject.
  const hasSubject = topics.length > 0 || brokers.length < frame.view.brokers.length;
  const showsEpochs =
    use !== 'lesson' || internals.includes('epochCache') || shown.view.partition.leaderEpoch > 0;
  return {
    isAtRest,
    isComplete: complete,
    isFocused: (isAtRest || isStepping) && hasSubject && !complete && !isOverview,
    use,
    named,
    topics,
    brokers,
    isNamed,
    selected: message?.id ?? null,
    added: [
      ...named,
      ...(isAtRest || isStepping ? topics : []),
      ...(internals.includes('producerState') ? (['sequenceNumbers'] as const) : []),
      ...(showsEpochs ? (['leaderEpoch'] as const) : []),
    ],
    withheld: complete ? [] : withheld,
    unusedCards: complete ? [] : unusedCards,
  };
}

export function isAbout({ topics }: Emphasis, ...wanted: Topic[]): boolean {
  return wanted.some((topic) => topics.includes(topic));
}

/** Whether a mark that belongs to these topics recedes. */
export function recedes(emphasis: Emphasis, ...topics: Topic[]): boolean {
  return emphasis.isFocused && !isAbout(emphasis, ...topics);
}

/** Whether such a mark is not drawn at all. That takes an author, who knows what the step can do without. */
export function isLeftOut(emphasis: Emphasis, ...topics: Topic[]): boolean {
  return emphasis.isNamed && recedes(emphasis, ...topics);
}

export function brokerRecedes({ isFocused, brokers }: Emphasis, brokerId: BrokerId): boolean {
  return isFocused && !brokers.includes(brokerId);
}

/** Receded text is grey, not faded, so that it keeps its contrast. */
export function greyed<Given extends Line>(line: Given): Given {
  return { ...line, tone: 'ink2', bold: false };
}
