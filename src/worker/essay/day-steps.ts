/** Where a day stops when it is presented, and what each stop says. */
import { MORNING } from '#content/essay/bad-days';
import { byImportance, IMPORTANCE } from '#engine/importance';
import type { TrackHandle } from '#engine/track-handle';
import { paragraph } from '#i18n/words';
import t from '#messages/design-talk';
import type { Story } from '../protocol/essay';
import { wordsFor } from '../runs/chosen-steps';
import { rankedMoments } from './day-moments';
import { resendIn } from './figure-frames';

/** Without the outcome. */
const STOPS_MAX = 5;
const FAULTS = ['crash', 'disconnect', 'setLink'];

type Caption = ReturnType<typeof captionsIn>[number];

/** Each step stops on the event in its headline. The causes that got no stop follow the next headline. */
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
  // A design is judged by its last fault, by what the shop hears, and by what becomes of a proposal.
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
  // A moment that the story does not tell uses up no stop.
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
