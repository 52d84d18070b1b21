import type { Highlight } from '#core/subject';
import type { FrameTimes, TimeRange } from '#engine/frame-times';
import type { Overview, QuestionInfo, RunInfo } from '#worker/protocol/index';
import { isOwn } from '#worker/protocol/run-kind';
import t from '#texts/timeline';
import { bandOf } from './bands';
import { fastForwardMarks } from './fast-forwards';
import { bandsHiddenFrom, marksWithoutAnswers, stepsWithoutAnswers } from './hide-answers';
import { hideFuture } from './hide-future';
import { idleMarks } from './idle-time';
import { isIntroduced, keyMarksOf, withWords } from './key-marks';
import { layoutOf } from './layout';
import { notableGaps, roomFor } from './live';
import { placeMarks } from './marks';
import { frameScale } from './scale';
import { withDotsApart } from './step-names';
import { markersOf } from './steps';
import { playingScale, timeScale } from './time-axis';
import { underReplicatedName } from './under-replicated';
import { EVENT_SPAN_MS } from './zoom';

interface Given {
  readonly run: RunInfo;
  readonly whole: Overview;
  /** The frames that live play has shown, or else all. */
  readonly known: number;
  /** The length of the axis if that is in cluster time, and the length that a dragged fault holds it at. */
  readonly wholeMs: number | null;
  readonly heldSpanMs: number | null;
  /** The zoomed part, and finer samples once they have arrived. */
  readonly range: TimeRange | null;
  readonly details: { readonly overview: Overview; readonly times: FrameTimes } | null;
  readonly unrevealed: readonly QuestionInfo[];
  /** Those that concern what is shown. */
  readonly steps: RunInfo['steps'];
  /** The highlights that the lesson has not introduced. */
  readonly withheld: readonly Highlight[];
  readonly width: number;
  readonly detailed: boolean;
  readonly touch: boolean;
  /** The play button takes most of the room for the brokers' names. */
  readonly isCompact?: boolean;
}

/** Everything on a run's tracks that does not move with the playhead. */
export function drawnRun(given: Given) {
  const { run, whole, known, range, unrevealed, width, detailed, touch, withheld } = given;
  const sampled = (range && given.details?.overview) ?? whole;
  const upTo = (frame: number): Overview =>
    frame >= sampled.frames ? sampled : hideFuture(sampled, frame);
  const until = Math.min(known, bandsHiddenFrom(unrevealed));
  const marks = marksWithoutAnswers(
    sampled.marks.filter(({ frame }) => frame < known),
    unrevealed,
  );
  const overview = { ...upTo(until), marks };

  const isWholeCluster = whole.underReplicated !== undefined;
  const brokers = isWholeCluster ? [] : whole.brokers;
  const names = brokers.map((broker) =>
    given.isCompact === true ? `${broker}` : t().brokerRow(broker),
  );
  const layout = layoutOf({
    width,
    names: isWholeCluster ? underReplicatedName() : names,
    detailed,
    touch,
    isWholeCluster,
    hasNamesOnTop: isOwn(run),
    zooms: given.wholeMs !== null,
  });
  const { scale, byTime, playing } = axisOf(given, {
    left: layout.left,
    width: layout.width,
    frames: known,
  });
  const steps = stepsWithoutAnswers(given.steps, unrevealed);
  const hasFaultBars = (run.faults?.bars.length ?? 0) > 0;
  const markers = markersOf({ ...run, steps, hasFaultBars }, overview, scale, known);
  // In a user's run, the dots of the steps take the row of the key events.
  const keyMarks = isOwn(run) ? [] : marks.filter((each) => isIntroduced(each, withheld));
  const fastForwards = playing ? fastForwardMarks(playing, scale) : [];
  return {
    overview,
    upTo,
    names,
    layout,
    scale,
    byTime,
    until,
    // Offsets and violations bear on any question.
    offsetsUntil: Math.min(known, (unrevealed[0]?.askedAt ?? Infinity) + 1),
    bands: brokers.map((broker) => bandOf(overview, broker, scale, { until, withheld })),
    idle: byTime || playing ? [] : idleMarks(notableGaps(overview.gaps, run.live.from), scale),
    fastForwards,
    marks:
      detailed || (range !== null && range.toMs - range.fromMs <= EVENT_SPAN_MS)
        ? placeMarks(marks, scale)
        : withWords(keyMarksOf(keyMarks, scale), fastForwards, { scale, until }),
    markers: isOwn(run) ? withDotsApart(markers, scale) : markers,
  };
}

/** The axis is in cluster time, in playing time or in frames. */
function axisOf(
  { run, whole, wholeMs, heldSpanMs, range, details }: Given,
  size: { left: number; width: number; frames: number },
) {
  if (run.faults !== null && wholeMs !== null) {
    const { fromMs, toMs } = range ?? { fromMs: 0, toMs: wholeMs };
    const { times } = details ?? run.faults;
    const scale = timeScale({ ...size, times, fromMs, spanMs: heldSpanMs ?? toMs - fromMs });
    return { scale, byTime: scale, playing: undefined };
  }
  // A lesson that was made from live play does not grow.
  const room = run.live.from === null || !isOwn(run) ? run.frames : roomFor(size.frames);
  const playing = room === whole.frames ? whole.playing : undefined;
  const scale = playing
    ? playingScale({ ...size, times: playing.times })
    : frameScale({ ...size, frames: room });
  return { scale, byTime: null, playing };
}
