import type { WhyNot } from '#core/why-not';
import { firstSentence } from '#i18n/words';
import type { TrackHandle } from '../../track-handle';
import type { KeyEvent } from '../step';

/** What a key event says, in whole sentences. */
export interface Telling {
  readonly headline: string;
  /** What else has changed, which a caption never leaves out. */
  readonly facts?: readonly string[];
  /** The most important first. A caption has those that fit. */
  readonly reasons: readonly string[];
}

/** `track` shows the key event's partition, if that concerns only one. */
export type Teller = (track: TrackHandle, keyEvent: KeyEvent) => Telling;

/** The model's own sentences for an event, without the name of its partition. */
export function modelTelling(track: TrackHandle, { event, before, after }: KeyEvent): Telling {
  const unnamed = { ...event };
  delete unnamed.partition;
  const [headline = '', ...reasons] = sentencesOf(
    track.inPartition(null).sentenceOf(unnamed, before.view, after.view),
  );
  return { headline, reasons };
}

function sentencesOf(text: string): readonly string[] {
  const first = firstSentence(text);
  return text === '' ? [] : [first, ...sentencesOf(text.slice(first.length).trim())];
}

/** What is in the way, as a clause. It tells one answer of Why not from another. */
export function obstacleOf({ obstacle, reason }: WhyNot): string {
  return obstacle ?? reason;
}
