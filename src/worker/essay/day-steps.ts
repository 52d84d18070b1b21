/** Chooses the steps at which a bad day of the essay stops in a talk, and their captions. */
import { MORNING } from '#content/essay/bad-days';
import { byImportance, IMPORTANCE } from '#engine/importance';
import type { TrackHandle } from '#engine/track-handle';
import { paragraph } from '#i18n/words';
import t from '#texts/design-talk';
import type { Story } from '../protocol/essay';
import { wordsFor } from '../runs/chosen-steps';
import { rankedMoments } from './day-moments';
import { resendIn } from './figure-frames';

/** The most steps in a day, not counting the morning and the outcome. */
const STOPS_MAX = 5;
const FAULTS = ['crash', 'disconnect', 'setLink'];

type Caption = ReturnType<typeof captionsIn>[number];

/** A day's steps, each ending on the event of its headline. A cause without a step of its own is added to the next step's caption. */
export function daySteps(track: TrackHandle, story: Story) {
  const captions = captionsIn(track, story);
  const stops = stopsAmong(captions, track);
  const withCauses = (headline: string, at: number): string => {
    const causes = captions
      .filter(
        ({ from }) => from >= (stops[at - 1]?.to ?? 0) && from < (stops[at]?.from ?? Infinity),
      )
      .flatMap(({ isCause, text }) => (isCause ? text : []));
    return causes.length === 0 ? headline : paragraph([headline, t().earlier(paragraph(causes))]);
  };
  return {
    steps: stops.map((stop, at) => ({
      frame: stop.to - 1,
      name: wordsFor(track, stop).name,
      text: withCauses(stop.text, at),
      deletes: stop.importance === IMPORTANCE.truncation,
    })),
    outcome: withCauses(story.result, stops.length),
  };
}

function captionsIn(track: TrackHandle, { captions, frames }: Story) {
  const start = track.lastFrameOf(MORNING.length);
  const resentAt = resendIn(frames);
  return captions.map(({ first, last, text }) => {
    const from = start + first;
    const importance = track.rows.importances[from] ?? IMPORTANCE.idle;
    const command = track.commands[track.commandNumberOf(from) - 1];
    const isRepair = command?.type === 'setLink' && command.state === 'open';
    return {
      from,
      to: start + last + 1,
      text,
      importance,
      isFault: FAULTS.includes(command?.type ?? '') && !isRepair,
      isCause:
        command?.type !== 'advanceClock' ||
        first === resentAt ||
        importance === IMPORTANCE.leadership,
    };
  });
}

function stopsAmong(captions: readonly Caption[], track: TrackHandle): readonly Caption[] {
  // These always get a step: the last fault, the responses that the shop gets, and the result of an ISR proposal.
  const lastFault = captions.findLast(({ isFault }) => isFault);
  const turns = captions.filter(
    (each) =>
      each === lastFault ||
      (each.importance >= IMPORTANCE.wait && each.importance < IMPORTANCE.fault),
  );
  const moments = rankedMoments(
    track,
    turns.map(({ from }) => from),
  );
  // A moment without a caption does not count towards the limit.
  for (let most = moments.length; ; most -= 1) {
    const stops = new Set(
      moments.slice(0, most).flatMap(({ from, to }) => {
        const within = (each: Caption): boolean => each.from < to && from < each.to;
        const ranked = captions.filter(within).sort(byImportance);
        return turns.findLast(within) ?? ranked[0] ?? [];
      }),
    );
    if (stops.size <= STOPS_MAX) return [...stops].sort((one, other) => one.from - other.from);
  }
}
