import { isLive, type Command } from '#core/command';
import type { EventType, SimulationEvent } from '#core/event';
import type { FrameIndex, Ms, StepNumber } from '#core/ids';
import { captionOfStretch } from '#engine/story/caption';
import { changedNumbers } from '#models/common/changes';
import { requestFacts as t } from '../messages/request-facts';
import { commandSentence } from '#models/index';
import { forkAt } from '#engine/fork';
import { eachPartition } from '#engine/partitions/each-partition';
import { targets } from '#models/common/messages/targets';
import { runsClock } from '#engine/runs-clock';
import type { TrackHandle } from '#engine/track-handle';
import { errorOf } from './frame-answer';
import { checkGrowth } from '../validation/growth-limits';
import type { Outcome } from '../protocol';
import { checkFrame } from '../validation/check-frame';
import type { PreviewedEvent } from '#engine/preview';

/** Longer than it takes to remove a follower from the ISR with Kafka's default replica.lag.time.max.ms. */
export const LOOK_AHEAD_MS = 60_000;

/** The first error of a command's step. In a cluster of processes, what others meet is no error of the command. */
function ownError(
  track: TrackHandle,
  events: readonly Pick<PreviewedEvent, 'event' | 'step'>[],
  command: Command,
): string | null {
  const own = track.rows.capabilities.network
    ? events.filter(
        ({ event, step }) => event.type === 'CommandRejected' || isAnswer(event, command, step),
      )
    : events;
  return own.map(({ event }) => errorOf(event)).find((error) => error !== null) ?? null;
}

const FAILS: ReadonlySet<EventType> = new Set(['ProduceRejected', 'ProduceFailed']);

/** The errors that producers get in a cluster's step, each once: the numbers alone would read like success. */
function failures(
  track: TrackHandle,
  events: readonly Pick<PreviewedEvent, 'event'>[],
): readonly string[] {
  if (!track.rows.capabilities.network) return [];
  const errors = events.flatMap(({ event }) =>
    FAILS.has(event.type) ? (errorOf(event) ?? []) : [],
  );
  return [...new Set(errors)].map((error) => t().writeFails(error));
}

/** Whether an event belongs to the request that the command of step `request` made. */
export function isAnswer(event: SimulationEvent, command: Command, request: StepNumber): boolean {
  if ('request' in event) return event.request === request;
  if (command.type === 'alterConfig') {
    return event.type === 'ConfigChanged' && event.node === 'controller';
  }
  return (
    command.type === 'unregisterBroker' &&
    event.type === 'BrokerRegistrationChanged' &&
    event.change === 'unregistered'
  );
}

/** How far ahead one looks for something to happen, in virtual ms: near at first, since that is cheap. */
const NEXT_EVENT_MS = [1_000, LOOK_AHEAD_MS];

/** How long the clock must run after frame `after` until an event has a frame; null if none does within the look-ahead. */
export function nextEventResponse(
  run: TrackHandle,
  { after }: { after: FrameIndex },
): { readonly type: 'nextEvent'; readonly ms: Ms | null } {
  const { track, step } = forkAt(run, checkFrame(run, after, 'after'));
  for (const ms of NEXT_EVENT_MS) {
    const command: Command = { type: 'advanceClock', ms };
    checkGrowth(track, command, 'command');
    const events = track.preview(step, command);
    const next = events.find(({ event }) => event.type !== 'ClockAdvanced');
    const fromMs = events[0]?.before.nowMs ?? 0;
    if (next !== undefined) return { type: 'nextEvent', ms: next.after.nowMs - fromMs };
  }
  return { type: 'nextEvent', ms: null };
}

/** What the step of a frame did: the event that sums it up, and the numbers that it changed from its first frame on. */
export function outcomeResponse(
  track: TrackHandle,
  { at }: { at: FrameIndex },
): Outcome & { readonly type: 'outcome' } {
  const shown = track.stepOf(checkFrame(track, at, 'at'));
  // Live play is not a command of the user, so the step before it is summed up.
  const step = isLive(track.commands[shown - 1]) ? shown - 1 : shown;
  const first = track.frame(track.stepStarts[step] ?? 0);
  const last = track.frame(track.lastFrameOf(step));
  const command = track.commands[step - 1];
  const inCluster = track.rows.capabilities.network && command !== undefined;
  // There the command's own error comes first, then what others meet because of it.
  const reported = inCluster && !runsClock(track, step) ? first : last;
  const failed = track.rows.kinds
    .slice(first.index, last.index + 1)
    .flatMap((kind, place) => (FAILS.has(kind) ? [track.frame(first.index + place)] : []));
  return {
    type: 'outcome',
    step,
    command: command === undefined ? null : commandSentence(command),
    sentence: captionOfStretch(track, { from: first.index, to: last.index + 1 }).text,
    error: inCluster ? ownError(track, [reported], command) : errorOf(reported.event),
    changes: [...failures(track, failed), ...changesBetween(track, first.index, last.index)],
  };
}

/** With several partitions, a change that not all of them share names its partition. */
function changesBetween(
  track: TrackHandle,
  first: FrameIndex,
  last: FrameIndex,
): readonly string[] {
  const each = eachPartition(track).map((one) =>
    changedNumbers(one.frame(first).before.view, one.frame(last).after.view),
  );
  const shared = each[0]?.filter((change) => each.every((other) => other.includes(change))) ?? [];
  const own = track.partitionNames.flatMap((name, index) =>
    (each[index] ?? [])
      .filter((change) => !shared.includes(change))
      .map((change) => targets().about(name, change)),
  );
  return [...own, ...shared];
}
