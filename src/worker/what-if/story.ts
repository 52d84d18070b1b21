/** What happened from a what-if's fault on, in order. Unlike a debrief, this describes the fault even if it did no harm. */
import { isOfRecords } from '#core/harms';
import { OUTAGE_AFTER_MS } from '#core/scoreboard';
import { timeOf } from '#engine/frame-at-time';
import clusterState from '#texts/cluster-state';
import { whyWaiting } from '#engine/story/why-waiting';
import { obstacleOf } from '#engine/story/words/telling';
import type { TrackHandle } from '#engine/track-handle';
import { capitalized, ended, paragraph, roundedDuration } from '#i18n/words';
import { changesIn } from '../debrief/changes';
import type { Outcome } from '../debrief/outcomes';
import { recordSteps } from '../debrief/record-steps';
import { endMsOf } from '../debrief/replays';
import { headlineOf, type Step } from '../debrief/step';
import { faultStep, inOrder, linesOf, WAIT_MS_MIN } from '../debrief/story';
import { stretchesOfWaits, longestOf, stretchesOf } from '../debrief/waits';
import debriefOutcomes from '#texts/debrief-outcomes';
import t from '#texts/what-if';
import type { PlayedOut } from './play-out';

export function storyOf(
  { track: run, before, faultEnd, lasting }: PlayedOut,
  outcome: Outcome | undefined,
): { readonly lines: readonly string[]; readonly reasons: readonly string[] } {
  const track = run.inPartition(outcome?.partition ?? 0);
  const fromMs = timeOf(run, before);
  const fault = run.commandStarts
    .filter((frame) => frame > before && frame <= faultEnd)
    .map((frame): Step => ({ frame, role: 'change', text: headlineOf(run, run.frame(frame)) }));
  const since = changesIn(track, { fromMs, toMs: endMsOf(run) }, fromMs - 1).filter(
    ({ frame }) => frame > before,
  );
  const changes = since.filter(({ frame }) => !fault.some((step) => step.frame === frame));
  const harms = harmSteps(track, outcome, fromMs, changes);
  const steps = inOrder([
    ...(outcome ? lasting : []).map((one) => faultStep(run, one, 'change')),
    ...fault,
    ...changes,
    ...harms,
  ]);
  const earlier = steps.filter(({ frame }) => frame <= before);
  const example = outcome === undefined && changes.length > 0 ? run.partitionNames[0] : undefined;
  const lines = [
    ...(earlier.length > 0 ? [t().earlier(paragraph(earlier.map(({ text }) => text)))] : []),
    ...linesOf(run, steps.slice(earlier.length)).map(({ frame, text }, index) => {
      const ms = timeOf(run, frame) - fromMs;
      if (index === 0 && example) return paragraph([debriefOutcomes().forExample(example), text]);
      return ms < WAIT_MS_MIN ? text : t().later(roundedDuration(ms), text);
    }),
    ...(inOrder(changes).length < changes.length ? [t().repeats] : []),
  ];
  const main = outcome?.harms.some(isOfRecords) ? harms : harms.slice(0, 1);
  const [first] = main;
  // A wait that lasts is explained by the change that began it.
  const change =
    outcome?.isOpen && first?.role === 'wait'
      ? changes.findLast(({ frame }) => frame <= first.frame)
      : (since.find(({ role }) => role === 'election') ?? changes[0]);
  const hasEnded =
    outcome?.isOpen === false && first?.role === 'wait' && change?.role === 'election';
  const reasons = [
    ...main.map(({ text, reason = text }) => reason),
    ...earlierWait(track, outcome, fromMs),
    // An election ends a wait, so the wait is explained only by the reason for that election's delay.
    ...(change ? [(hasEnded ? change.reason : undefined) ?? change.text] : []),
  ];
  return { lines, reasons };
}

/** A sentence on what blocked writes before the what-if's fault, if the wait had begun by then. */
function earlierWait(track: TrackHandle, outcome: Outcome | undefined, toMs: number): string[] {
  if (outcome?.kind !== 'paused' || toMs - outcome.fromMs <= OUTAGE_AFTER_MS) return [];
  const span = { fromMs: outcome.fromMs, toMs };
  const longest = longestOf(
    stretchesOf(track, span, (frame) => whyWaiting(track, 'producer', frame)),
  );
  const time = roundedDuration(toMs - outcome.fromMs);
  return longest
    ? [t().waitedEarlier(time, longest.whyNot.holdUp ?? obstacleOf(longest.whyNot))]
    : [];
}

/**
 * The steps that describe an outcome's harm. For a wait that still lasts, the latest obstacle comes first, and otherwise the
 * longest.
 */
function harmSteps(
  track: TrackHandle,
  outcome: Outcome | undefined,
  sinceMs: number,
  changes: readonly Step[],
): readonly Step[] {
  if (outcome === undefined) return [];
  const record = outcome.harms.find(isOfRecords);
  if (record !== undefined) return recordSteps(track, record);
  const role = outcome.kind === 'stuck' ? 'consumer' : 'producer';
  const waits = outcome.harms
    .filter(({ toMs }) => toMs > sinceMs)
    .map(({ fromMs, toMs }) => ({ fromMs: Math.max(fromMs, sinceMs), toMs }));
  const turns = changes.map(({ frame }) => frame);
  const say = role === 'consumer' ? clusterState().consumerWaitsBecause : t().writesWait;
  return stretchesOfWaits(track, waits, (frame) => whyWaiting(track, role, frame), turns)
    .filter(({ ms }) => ms >= WAIT_MS_MIN)
    .sort((one, other) => (outcome.isOpen ? other.frame - one.frame : other.ms - one.ms))
    .map(({ frame, whyNot }) => ({
      frame,
      role: 'wait',
      text: say(obstacleOf(whyNot)),
      reason: ended(capitalized(obstacleOf(whyNot))),
    }));
}
