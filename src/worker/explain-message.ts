import type { FrameIndex } from '../core/ids';
import { labelText } from '../models/kafka/narration/message-label';
import { localizeWhy } from '../models/common/operand-name';
import { milliseconds, nodeNamed } from '../i18n/words';
import { kafkaFacts as t } from '../models/kafka/messages/kafka-facts';
import { nameIn } from '../i18n/messages';
import { findJourney, sentAt } from '../engine/find-journey';
import { causeOfJourney } from '../models/kafka/message-causes';
import type { Journey } from '../engine/journeys';
import type { TrackHandle } from '../engine/track-handle';
import { causeAt, frameAnswer } from './frame-data';
import type { Answer } from './protocol';

/**
 * A message that has arrived or was lost by frame `index`, which the model's state knows no more: what it carried, how
 * it ended and the frame that tells of it. Null for any other, and for one that no frame shows on its way.
 */
export async function explainEndedMessage(
  track: TrackHandle,
  index: FrameIndex,
  message: number,
): Promise<Answer | null> {
  const journey = findJourney(track, message);
  if (!journey?.end || journey.end.frame > index) return null;
  const { kind, from, to, saying, sent, end, hasEffect } = journey;
  const underWay = await track.explain(end.frame - 1, { kind: 'message', message });
  if (underWay === null) return null;
  const ends = { from: nodeNamed(from), to: nodeNamed(to) };
  const ended = end.how === 'arrived' ? t().hasArrived : t().wasLost;
  const effect = frameAnswer(track, track.frame(end.frame));
  // An answer to a client has no frame but that of its arrival, which knows the cause.
  const isAnswer = hasEffect && to === 'client';
  // These two are told as seen from that earlier frame.
  const times = ['sent', 'due'].map((name) => nameIn('fact-names', name));
  return {
    sentence: t().message(
      kind,
      ends,
      labelText(saying),
      ended(milliseconds(sent.ms), milliseconds(end.ms)),
    ),
    why: localizeWhy(underWay.why),
    cause: isAnswer ? effect.cause : causeAt(track, causeOfJourney(track.rows, journey)),
    notes: [
      ...(hasEffect ? [t().arrivalToldAt(end.frame, effect.sentence)] : []),
      ...waitNotes(journey),
    ],
    facts: (underWay.facts ?? []).filter(({ name }) => !times.includes(name)),
  };
}

/** The frame that caused a message which is on its way at frame `index`; null where no frame tells of it. */
export function causeUnderWay(
  track: TrackHandle,
  index: FrameIndex,
  id: number,
): FrameIndex | null {
  const message = track.frame(index).after.view.messages.find((one) => one.id === id);
  if (message === undefined) return null;
  return causeOfJourney(track.rows, {
    ...message,
    sent: { frame: sentAt(track, id), ms: message.sentMs },
  });
}

function waitNotes({ wait, to }: Journey): readonly string[] {
  if (!wait?.to) return [];
  if (wait.why === 'held') return [t().wasHeldUntil(milliseconds(wait.to.ms))];
  const time = milliseconds(wait.to.ms - wait.from.ms);
  return [wait.why === 'paused' ? t().waitedAtPaused(time, nodeNamed(to)) : t().waitedAtLink(time)];
}
