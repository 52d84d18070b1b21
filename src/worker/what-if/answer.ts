/** A what-if's outcome in the partition that fared worst, compared with the same run without the fault. */
import { isOfRecords } from '#core/harms';
import { OUTAGE_AFTER_MS } from '#core/scoreboard';
import { last } from '#core/vector';
import { brokerOf, type ClusterView } from '#core/view';
import { timeOf } from '#engine/frame-at-time';
import { eachPartition } from '#engine/partitions/each-partition';
import { clusterStateAt } from '#engine/story/cluster-state';
import type { TrackHandle } from '#engine/track-handle';
import { firstSentence, paragraph, quoted, roundedDuration, namedPartitions } from '#i18n/words';
import { KAFKA_FAULTS } from '#models/index';
import targets from '#texts/targets';
import { choose, isBlocked } from '../debrief/choose';
import { headlineOfOutcome, placeOf } from '../debrief/headline';
import { outcomesOf, type Outcome } from '../debrief/outcomes';
import debriefOutcomes from '#texts/debrief-outcomes';
import t from '#texts/what-if';
import type { PlayedOut } from './play-out';
import { fits, headed } from './slide';
import { storyOf } from './story';

export interface WhatIfAnswer {
  readonly outcome: string;
  /** The heading of the closing slide, if the reasons leave no room for the outcome there. */
  readonly heading: string;
  /** Set if the heading is a part of the first reason, so that the outcome cannot replace it. */
  readonly keepsHeading?: boolean;
  /**
   * Sentences that may follow the outcome's first sentence on its slide, the most important first. `reasons` are for the
   * closing slide.
   */
  readonly context: readonly string[];
  readonly reasons: readonly string[];
  /** The rest of the answer in full, for the speaker's notes. */
  readonly causes: readonly string[];
}

/** Compares a what-if with the run `without` its fault. With a `setting`, `without` has the fault but the lesson's own settings. */
export function answerOf(played: PlayedOut, without: PlayedOut, setting?: string): WhatIfAnswer {
  const { track, acks } = played;
  const changed = changedPartitions(played, without);
  const all = worstOutcomes(played);
  const caused = all.filter(({ partition }) => changed.includes(partition));
  const [worst, ...others] = caused.length > 0 ? caused : all;
  const outcome = withEarlierWait(outcomeText(played, worst), played, worst);
  const headline = firstSentence(outcome);
  const shown = worst ? track.inPartition(worst.partition) : track;
  const state = firstSentence(clusterStateAt(shown, track.frameCount - 1).text);
  const anyway = worstOutcomes(without).find(
    ({ partition }) => partition === (worst?.partition ?? partition),
  );
  const otherwise = outcomeText(without, anyway);
  const isSame = anyway !== undefined && changed.length === 0;
  const ofFault = isSame ? t().sameWithout : t().without(firstSentence(otherwise));
  const comparison =
    setting === undefined
      ? ofFault
      : changed.length === 0
        ? t().sameWithoutSetting(setting)
        : t().withoutSetting(setting, otherwise);
  const standby =
    played.track.commands.some((one) => 'node' in one && one.node === 'controller') &&
    isQuorumAway(track.end.view)
      ? [t().standby]
      : [];
  const risk = acks !== 'all' && worst?.kind !== 'lost' ? [t().dependsOnTiming(acks)] : [];
  const story = storyOf(played, worst);
  const named = worst && [worst, ...others].map(({ partition }) => partition);
  const further = named
    ? furtherChanges(
        played,
        changed.filter((at) => !named.includes(at)),
      )
    : [];
  const notes = [
    [
      outcome.slice(headline.length).trim(),
      ...(worst ? failedWrites(played, worst) : [state]),
      ...risk,
      ...standby,
    ],
    [...(worst ? elsewhere(track, worst, others) : []), ...further],
    anyway || setting ? [comparison] : [],
  ];
  const why = t()[`why.${worst?.kind ?? 'unharmed'}`];
  const [heading, ...reasons] = headed(why, story.reasons);
  return {
    heading,
    keepsHeading: heading !== why,
    outcome: paragraph([outcome, ...(isSame ? [comparison] : [])]),
    context: [
      ...standby,
      ...(isSame || setting ? [comparison] : []),
      outcome,
      ...(caused.length === 0 ? further : []),
      state,
    ],
    reasons: [
      ...(standby.length > 0 ? [worst ? t().needsQuorum : t().needsNoController] : []),
      ...reasons.slice(0, 1),
      ...risk,
      ...reasons.slice(1),
      ...(reasons.some((one) => fits([heading, firstSentence(one)])) ? [] : [state]),
    ],
    causes: [
      ...story.lines,
      ...notes.map((sentences) => paragraph(sentences.filter(Boolean))),
    ].filter(Boolean),
  };
}

/**
 * Whether the whole controller quorum is down or isolated. An audience usually means the active controller alone, which the
 * model cannot fail.
 */
function isQuorumAway(view: ClusterView): boolean {
  return (
    view.controller?.state !== 'running' ||
    KAFKA_FAULTS.isolation(view, 'controller').obstacle !== null
  );
}

function outcomesSince({ track, start }: PlayedOut): readonly Outcome[] {
  // Waits count only from 1 ms later, since a step often ends on the acknowledgement that ends a wait. A loss can take no time.
  const ms = timeOf(track, start);
  return [
    ...outcomesOf(track, ms).filter(({ harms }) => harms.some(isOfRecords)),
    ...outcomesOf(track, ms + 1).filter(({ harms }) => !harms.some(isOfRecords)),
  ];
}

/** The partitions whose harms differ from those without the fault. */
function changedPartitions(one: PlayedOut, other: PlayedOut): readonly number[] {
  const harmsOf = (played: PlayedOut, at: number): string =>
    outcomesSince(played)
      .filter(({ partition }) => partition === at)
      .map((outcome) => headlineOfOutcome(played.track, outcome))
      .join();
  return [...eachPartition(one.track).keys()].filter(
    (at) => harmsOf(one, at) !== harmsOf(other, at),
  );
}

/** The outcomes of the worst kind since the question, the longest first. Waits behind another partition's request come last. */
function worstOutcomes(played: PlayedOut): readonly Outcome[] {
  const { track, start } = played;
  const query = { of: { from: start }, upTo: track.frameCount - 1, partition: null };
  const kind = choose(track, query).outcome?.kind;
  const rankOf = (outcome: Outcome): number => (isBlocked(track, outcome) ? -1 : outcome.ms);
  return outcomesSince(played)
    .filter((each) => each.kind === kind)
    .sort((one, other) => rankOf(other) - rankOf(one));
}

/** The quoted value of the record whose error was on the producer's card when the question was asked; null if there was no error. */
function earlierError({ track, start }: PlayedOut): string | null {
  const { view, history } = track.frame(start).after;
  const request = last(history.produceRequests.promises);
  const [value] = request?.error
    ? request.values
    : (view.clients?.producers ?? []).flatMap(({ lastFailure }) => lastFailure?.value ?? []);
  return value === undefined ? null : quoted([value]);
}

function outcomeText(played: PlayedOut, worst: Outcome | undefined): string {
  const { track } = played;
  const failed = earlierError(played);
  if (worst === undefined && failed !== null) return t().onlyEarlierError(failed);
  const hasLoss = outcomesOf(track).some(({ kind }) => kind === 'lost');
  if (worst === undefined) return hasLoss ? t().nothingMoreLost : t().nothingLost;
  const text = headlineOfOutcome(track, worst);
  const name = track.partitionNames[worst.partition];
  const speaksOfLoss = hasLoss || text.includes(debriefOutcomes().nothingLost);
  return paragraph([
    name === undefined ? text : targets().about(name, text),
    ...(speaksOfLoss || !hasLeaders(track) ? [] : [t().noLoss]),
  ]);
}

/** Whether every partition has a running leader. A loss shows only in a leader's log, so without a leader it cannot be ruled out. */
function hasLeaders(track: TrackHandle): boolean {
  return eachPartition(track).every(
    ({ end: { view } }) => brokerOf(view, view.partition.leader)?.state === 'running',
  );
}

/** Adds to a text's first sentence that the wait began earlier, so that no slide blames the what-if for the wait's whole length. */
function withEarlierWait(
  text: string,
  { track, before }: PlayedOut,
  worst: Outcome | undefined,
): string {
  const ms = worst?.kind === 'paused' ? timeOf(track, before) - worst.fromMs : 0;
  if (ms <= OUTAGE_AFTER_MS) return text;
  const first = firstSentence(text);
  return t().beganEarlier(first.slice(0, -1), roundedDuration(ms)) + text.slice(first.length);
}

function failedWrites(played: PlayedOut, { partition }: Outcome): readonly string[] {
  const failed = outcomesSince(played).find(
    (each) => each.kind === 'failed' && each.partition === partition,
  );
  const first = failed?.harms.find(isOfRecords);
  if (failed === undefined || first === undefined) return [];
  const track = played.track.inPartition(partition);
  const isKept =
    placeOf(played.track, failed, track.frameCount - 1)?.broker === track.end.view.partition.leader;
  return [
    ...('request' in first.record ? [t().notRetried(quoted(first.values.slice(0, 1)))] : []),
    ...(isKept ? [t().failedButKept(quoted(first.values.slice(0, 1)))] : []),
  ];
}

/** Sentences that name the remaining partitions which the fault harmed or spared, so that no changed partition goes unnamed. */
function furtherChanges(played: PlayedOut, changed: readonly number[]): string[] {
  const harmed = outcomesSince(played).map(({ partition }) => partition);
  return [false, true].flatMap((isHarmed) => {
    const names = played.track.partitionNames.filter(
      (_, at) => changed.includes(at) && harmed.includes(at) === isHarmed,
    );
    return names.length === 0
      ? []
      : (isHarmed ? t().alsoChanges : t().spares)(namedPartitions(names));
  });
}

function elsewhere(track: TrackHandle, worst: Outcome, others: readonly Outcome[]): string[] {
  const namesOf = (some: readonly Outcome[]): readonly string[] =>
    track.partitionNames.filter(
      (_, at) => at !== worst.partition && some.some(({ partition }) => partition === at),
    );
  const own = namesOf(others.filter((each) => !isBlocked(track, each)));
  const blocked = namesOf(others).filter((name) => !own.includes(name));
  const also = worst.kind === 'paused' ? t().alsoPaused : t().alsoAffected;
  return [
    ...(own.length > 0 ? [also(namedPartitions(own))] : []),
    ...(blocked.length > 0 ? [t().alsoBlocked(namedPartitions(blocked))] : []),
  ];
}
