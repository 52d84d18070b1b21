/** What the last two slides of a what-if say: the comparison, and then why the runs differ. */
import type { FrameIndex } from '#core/ids';
import type { Pair } from '#engine/comparison/axis';
import { timeOf } from '#engine/frame-at-time';
import { clusterStateAt } from '#engine/story/cluster-state';
import { byGravity, concernsPartition, stepsIn } from '#engine/story/step';
import { textOfStep } from '#engine/story/step-text';
import type { TrackHandle } from '#engine/track-handle';
import targets from '#texts/targets';
import t from '#texts/what-if';
import type { RunComparison } from '../compare/compare-runs';
import type { RunName } from '../compare/run-names';
import { verdictOf } from '../compare/verdict';
import { choose } from '../debrief/choose';
import { headlineOfOutcome } from '../debrief/headline';
import type { Outcome } from '../debrief/outcomes';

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
  const own = outcomeText(track, outcome);
  const [lead, ...others] = harm;
  // Where the runs do not differ, the audience first wants to know what happened at all.
  const [first, ...rest] = worst ? [lead, ...caveats] : [own, ...caveats, lead];
  const { tradeOff } = names[worst?.worse ?? 1];
  const { reasons, recap } = whatLedTo(track, start, outcome);
  const told = [first, ...rest, ...price, ...others] as const;
  return {
    outcome: hidesComparison ? [own, ...caveats] : told,
    reasons: [hidesComparison ? names[1].tradeOff : tradeOff, ...reasons].flatMap(
      (one) => one ?? [],
    ),
    notes: [...new Set([...told, own, tradeOff ?? [], recap].flat())],
  };
}

function outcomeText(track: TrackHandle, outcome: Outcome | null): string {
  if (outcome === null) return t().unharmed;
  const text = headlineOfOutcome(track, outcome);
  const name = track.partitionNames[outcome.partition];
  return name === undefined ? text : targets().about(name, text);
}

/**
 * The state at the end, and the explanation of the gravest step before the outcome. The state comes first unless the harm is
 * over. `recap` has both in full.
 */
function whatLedTo(run: TrackHandle, start: FrameIndex, outcome: Outcome | null) {
  const track = run.inPartition(outcome?.partition ?? null);
  const state = clusterStateAt(track, track.frameCount - 1).text;
  const [gravest] = stepsIn(track.story, start)
    .filter((step) => concernsPartition(step, track.partition))
    .filter(({ from }) => outcome !== null && timeOf(track, from) <= outcome.toMs)
    .sort((one, other) => byGravity(one.main, other.main));
  if (gravest === undefined) return { reasons: [state], recap: [state] };
  const { text, explanation } = textOfStep(track, gravest);
  const ofStep = explanation.map((sentence) => t().earlier(sentence));
  return {
    reasons: outcome?.isOpen === true ? [state, ...ofStep] : [...ofStep, state],
    recap: [state, t().earlier(text)],
  };
}
