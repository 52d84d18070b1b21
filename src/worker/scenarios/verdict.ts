/** What a challenge says about an attempt that has not solved it, and how long the clock runs after an action. */
import type { Command } from '../../core/command';
import { slice } from '../../core/vector';
import type { WhyNot } from '../../core/why-not';
import type { TrackExplainer, TrackHandle } from '../../engine/track-handle';
import { quoted } from '../../i18n/words';
import { aimOf } from '../../lessons/aim';
import { holdsAfter, unmetFacts } from '../../lessons/goal';
import type { Milestone, Scenario } from '../../lessons/scenario';
import { challengeVerdict as t } from '../messages/challenge-verdict';
import type { Verdict } from '../protocol';
import { loaded } from '../validation/rejection';
import { progressOf } from './conclusion';

/** Longer than any timeout that a challenge can be waiting for, in cluster time. */
const SETTLE_MS = 120_000;

/** The verdict at the end of a run. Null if the run has no challenge, or has solved it. */
export async function verdictOf(
  scenario: Scenario | null,
  track: TrackHandle,
): Promise<Verdict | null> {
  const goal = scenario?.conclusion?.challenge.goal ?? [];
  const reached = progressOf(scenario, track)?.reached ?? goal.length;
  const next = goal[reached];
  if (next === undefined) return null;
  return {
    ...whyNotReached(next, await loaded(track.loadExplainer())),
    reached,
    parts: goal.length,
  };
}

/**
 * Runs the clock until the cluster has settled, for at most the challenge's `waitMs`. That limit lets an early lesson
 * stop before a timeout that it has not taught. It does not apply when nothing but time is missing.
 */
export async function clockAfterAction(
  scenario: Scenario | null,
  track: TrackHandle,
): Promise<Command> {
  const ms = scenario?.conclusion?.challenge.waitMs ?? 0;
  if (!track.rows.capabilities.network || ms === 0) return { type: 'advanceClock', ms };
  if (ms >= SETTLE_MS) return settle(ms);
  const copy = track.upTo(track.commands.length);
  copy.perform(settle(ms));
  return settle((await verdictOf(scenario, copy))?.needs === 'time' ? SETTLE_MS : ms);
}

function settle(limitMs: number): Command {
  return { type: 'runUntil', until: { kind: 'settled' }, limitMs };
}

function whyNotReached(milestone: Milestone, explainer: TrackExplainer): WhyNot {
  const frame = explainer.track.frame(explainer.track.frameCount - 1);
  if (holdsAfter(milestone, frame))
    return { reason: t().clockHasNotRun, remedy: t().runClock, needs: 'time' };
  const unmet = milestone.of === 'state' ? unmetFacts(milestone.expect, frame) : [];
  if (unmet.some(({ field, expected }) => field === 'promises.lost' && expected === 0)) {
    const lost = slice(frame.after.history.produceRequests.promises).flatMap(({ status, values }) =>
      status === 'lost' ? values : [],
    );
    return {
      reason: t().recordLost(quoted(lost)),
      remedy: t().electOnlyComplete,
      needs: 'newAttempt',
    };
  }
  const aim = aimOf(milestone, frame);
  const known = aim === null ? null : explainer.whyNot(frame.index, aim);
  if (known !== null) return known;
  const [fact] = unmet;
  const type = milestone.of === 'event' ? milestone.event.type : undefined;
  const general = type === undefined ? t().notReached : t().noSuchEvent(type);
  const reason =
    fact === undefined
      ? general
      : t().otherValue(fact.field, JSON.stringify(fact.got ?? null), JSON.stringify(fact.expected));
  return { reason, remedy: t().tryAnother, needs: 'action' };
}
