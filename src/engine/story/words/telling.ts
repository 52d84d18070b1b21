import type { WhyNot } from '#core/why-not';
import { firstSentence } from '#i18n/words';
import type { TrackHandle } from '../../track-handle';
import type { KeyEvent } from '../step';

/** The sentences that describe a key event, from which a step's caption is composed. */
export interface Telling {
  readonly headline: string;
  /** Sentences about what else has changed. A caption always includes them. */
  readonly facts?: readonly string[];
  /** Sentences about why the event happened, the most important first. A caption includes as many as fit. */
  readonly reasons: readonly string[];
}

/** Writes the sentences for a key event. `track` shows that event's partition, if it concerns only one. */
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

/** The obstacle in an answer of "Why not", as a clause. Two answers with the same clause have the same obstacle. */
export function obstacleOf({ obstacle, reason }: WhyNot): string {
  return obstacle ?? reason;
}
