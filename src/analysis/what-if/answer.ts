/** What the last two slides of a what-if say: the comparison, and then why the runs differ. */
import type { FrameIndex } from '#base/ids';
import type { Pair } from '#sim/engine/comparison/axis';
import { timeOf } from '#sim/engine/frame-at-time';
import { clusterStateAt } from '#sim/engine/story/cluster-state';
import type { TrackHandle } from '#sim/engine/track-handle';
import t from '#texts/what-if';
import type { RunComparison } from '../compare/compare-runs';
import type { RunName } from '../compare/run-names';
import { verdictOf } from '../compare/verdict';
import { choose, endsAfter } from '../debrief/choose';
import { headlineIn } from '../debrief/headline';
import { mechanismOf } from '../debrief/mechanism';
import { isWait, outcomesOf, type Outcome } from '../debrief/outcomes';
import { wordsOf } from '../debrief/statement';

/** A what-if's run, compared with the run that lacks its fault or its setting. The what-if is the second side. */
export interface Answered {
  readonly track: TrackHandle;
  /** The frame at which the what-if opens. */
  readonly start: FrameIndex;
  readonly comparison: RunComparison;
  readonly names: () => Pair<RunName>;
  /** Whether the slides must not tell what happens in the lesson itself, because a prediction about that is still to come. */
  readonly hidesComparison: boolean;
  /** Sentences that keep the audience from drawing too wide a conclusion. */
  readonly caveats: () => readonly string[];
}

/** Each list has the most important text first, and a slide shows as much of it as fits. */
export interface WhatIfAnswer {
  readonly outcome: readonly [string, ...string[]];
  readonly reasons: readonly string[];
  readonly notes: readonly string[];
}

export function answerOf(answered: Answered): WhatIfAnswer {
  const { track, start, comparison, hidesComparison } = answered;
  const [names, caveats] = [answered.names(), answered.caveats()];
  const { harm, price } = verdictOf(comparison, names, track.partitionNames);
  const [worst] = comparison.harms;
  const upTo = track.frameCount - 1;
  const partition = track.partitionNames[worst?.partition ?? -1] ?? null;
  const { outcome } = choose(track, { of: { from: start }, upTo, partition });
  const own = outcome === null ? t().unharmed : headlineIn(track, outcome);
  const [lead, ...others] = harm;
  // Where the runs do not differ, the audience first wants to know what happened at all.
  const [first, ...rest] = worst ? [lead, ...caveats] : [own, ...caveats, lead];
  const { tradeOff } = names[worst?.worse ?? 1];
  const reasons = whatLedTo(track, outcome);
  const ofRecords = outcomesOf(track, timeOf(track, start))
    .filter((one) => !isWait(one) && endsAfter(track, one, start))
    .map((one) => headlineIn(track, one));
  const told = [first, ...rest, ...price, ...others] as const;
  return {
    outcome: hidesComparison ? [own, ...caveats] : told,
    reasons: [hidesComparison ? names[1].tradeOff : tradeOff, ...reasons].flatMap(
      (one) => one ?? [],
    ),
    notes: [...new Set([...told, own, ...ofRecords, tradeOff ?? [], reasons].flat())],
  };
}

/** The outcome's mechanism, and the state at the end. The state comes first unless the harm is over. */
function whatLedTo(run: TrackHandle, outcome: Outcome | null): readonly string[] {
  const track = run.inPartition(outcome?.partition ?? null);
  const state = t().inTheEnd(clusterStateAt(track, track.frameCount - 1).text);
  const mechanism = outcome === null ? undefined : mechanismOf(run, outcome);
  if (mechanism === undefined) return [state];
  const text = wordsOf(run, [mechanism]);
  return outcome?.isOpen === true ? [state, text] : [text, state];
}
