/** What a challenge says about an attempt that has not solved it, and how long the clock runs after an action. */
import type { Command } from '../../core/command';
import type { TrackHandle } from '../../engine/track-handle';
import type { Scenario } from '../../lessons/scenario';
import type { Verdict } from '../protocol';
import { progressOf } from './conclusion';
import { whyFailed, whyNotReached } from './why-not-reached';

/** Longer than any timeout that a challenge can be waiting for, in cluster time. */
const SETTLE_MS = 120_000;

/** The verdict at the end of a run. Null if the run has no challenge, or has solved it. */
export function verdictOf(scenario: Scenario | null, track: TrackHandle): Verdict | null {
  const { goal = [], avoid = [] } = scenario?.conclusion?.challenge ?? {};
  const { reached = goal.length, failedAt = null } = progressOf(scenario, track) ?? {};
  const next = goal[reached];
  if (next === undefined) return null;
  const failure = failedAt === null ? null : whyFailed(avoid, track.frame(failedAt));
  return { ...(failure ?? whyNotReached(next, track, avoid)), reached, parts: goal.length };
}

/**
 * Runs the clock until the cluster has settled, for at most the challenge's `waitMs`. That limit lets an early lesson
 * stop before a timeout that it has not taught. It does not apply when nothing but time is missing.
 */
export function clockAfterAction(scenario: Scenario | null, track: TrackHandle): Command {
  const ms = scenario?.conclusion?.challenge.waitMs ?? 0;
  if (!track.rows.capabilities.network || ms === 0) return { type: 'advanceClock', ms };
  if (ms >= SETTLE_MS) return settle(ms);
  const copy = track.upTo(track.commands.length);
  copy.perform(settle(ms));
  return settle(verdictOf(scenario, copy)?.needs === 'time' ? SETTLE_MS : ms);
}

function settle(limitMs: number): Command {
  return { type: 'runUntil', until: { kind: 'settled' }, limitMs };
}
