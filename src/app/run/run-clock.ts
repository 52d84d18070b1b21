import type { Command } from '#core/command';
import type { RunCondition } from '#models/kafka/commands/time';
import { RUN_LIMIT_MS } from '#core/limits';
import type { Session } from './session.svelte';
import t from '#messages/run';

/**
 * The command that advances a cluster's clock by `to` ms, until a condition holds, or (null) to the next
 * event. Returns a message instead if the model has no such clock or nothing would happen.
 */
export async function clockCommand(
  session: Session,
  to: number | RunCondition | null,
): Promise<Command | string> {
  const { run, moment, index } = session;
  if (run === null || moment === null) return t().noRun;
  if (!moment.frame.view.capabilities.network) {
    return t().noMessagesInFlight(run.modelTitle);
  }
  if (typeof to === 'number') return { type: 'advanceClock', ms: to };
  // A time chosen during a replay may have passed by the end of it.
  if (to?.kind === 'time' && to.atMs < moment.frame.view.nowMs) return t().timeAlreadyPassed;
  if (to !== null) return { type: 'runUntil', until: to, limitMs: RUN_LIMIT_MS };
  const next = await session.request({ type: 'nextEvent', after: index });
  if (next.ms === null) return t().onlyBackgroundTraffic;
  return { type: 'advanceClock', ms: next.ms };
}
