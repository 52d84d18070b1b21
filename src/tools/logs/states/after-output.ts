/**
 * What may have happened since a partition's last output, without a line that gives the new state.
 *
 * An output is not known to be the latest if any log line, recognized or not, is not proven older, if an outage came
 * just before it, or if a later output lacks a topic. With --in-order, or once it is chosen as the newest, it also
 * counts as newer than the log lines given before it, unless their times contradict that.
 */
import {
  NO_BROKERS,
  isToolRow,
  NO_LEADER,
  type BrokerEvent,
  type Brokers,
  type LiveBrokers,
  type PartitionEvidence,
  type PartitionFact,
} from '../evidence';
import type { LatestOutputs } from './latest-outputs';

/** How long an output can still list a broker as in sync after its fencing, and after any other sign of an outage. */
const FENCING_SPREADS_MS = 5_000;
const OUTAGE_SPREADS_MS = 60_000;

export interface BrokerNews {
  readonly events: ReadonlyMap<number, readonly BrokerEvent[]>;
  readonly live: readonly LiveBrokers[];
}

type History = Pick<PartitionEvidence, 'states' | 'facts'>;

export function lateOutages(
  { lastOutput, time }: LatestOutputs,
  { states }: History,
  { events, live }: BrokerNews,
): Brokers {
  if (lastOutput === null || lastOutput.leader === NO_LEADER) return NO_BROKERS;
  const last = states.at(-1);
  const isLogged = last?.believed === false && last.lines.some(({ form }) => !isToolRow(form));
  const lists = live.filter(
    (list) => !isBefore(list.time, (time ?? -Infinity) - FENCING_SPREADS_MS),
  );
  return (lastOutput.isr ?? []).filter((broker) => {
    if (lastOutput.offlineReplicas?.includes(broker) === true) return true;
    if (lists.some(({ brokers }) => !brokers.includes(broker))) return true;
    const own = events.get(broker) ?? [];
    const event = own.at(-1);
    if (event === undefined) return false;
    // Events without a time are sorted to the front, but may be the latest.
    if (event.time === null || own[0]?.time === null) return true;
    const settled = event.time + spreadMs(event);
    const rejoined = isLogged && last.isr?.includes(broker) === true ? last.time : null;
    return !isBefore(settled, time) && !isBefore(settled, rejoined);
  });
}

export function hasLateTrouble(
  { lastOutput, time }: LatestOutputs,
  { states, facts }: History,
): boolean {
  if (lastOutput === null) return false;
  return facts.some((fact) => {
    const lastTime =
      fact.kind === 'notEnoughReplicas' ? fact.lastTime : (fact.lines.at(-1)?.time ?? null);
    return fact.afterState === states.length - 1 && isTrouble(fact) && !isBefore(lastTime, time);
  });
}

function isTrouble(fact: PartitionFact): boolean {
  if (fact.kind === 'proposal') return fact.change === 'shrink';
  if (fact.kind === 'stale') return fact.reason === 'deposedLeader';
  if (fact.kind === 'truncation') return fact.outcome === 'belowHighWatermark';
  return ['notEnoughReplicas', 'failedElection', 'rejectedProposal', 'contradiction'].includes(
    fact.kind,
  );
}

function spreadMs({ kind }: BrokerEvent): number {
  if (kind === 'unfenced' || kind === 'registered' || kind === 'restarted') return 0;
  return kind === 'fenced' ? FENCING_SPREADS_MS : OUTAGE_SPREADS_MS;
}

function isBefore(one: number | null, other: number | null): boolean {
  return one !== null && other !== null && one <= other;
}
