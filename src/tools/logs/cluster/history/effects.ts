/** Splits a change of a partition by its causes, for the episodes that group them. */
import { NO_LEADER, type SourceLine } from '../../evidence';
import { CLOCK_SKEW_MS } from '../../history/bounds';
import { isOffline, type Change, type Election, type Movement } from '../../history/change';
import { decisiveDepartures } from '../../history/last-in-sync';
import type { Fault, Faults } from './faults';

/** What can happen to a partition, with the most telling last. */
export const EFFECTS = [
  'deletedUnderReplicated',
  'deletedOffline',
  'rejoined',
  'truncated',
  'lostReplica',
  'regainedLeader',
  'newLeader',
  'mayBeOffline',
  'belowMinIsr',
  'offline',
  'truncatedCommitted',
] as const;
export type Effect = (typeof EFFECTS)[number];

/** The kinds of change that no line about a broker explains. */
export type OwnCause =
  /** A leader removes a follower, or takes it back. */
  | 'lag'
  /** A broker leaves an ISR, and the lines do not say why. */
  | 'departure'
  | 'rejoin'
  | 'preferredElection'
  | 'leaderMove'
  | 'uncleanElection'
  /** No line marks it as unclean. */
  | 'electionOutsideIsr'
  | 'reassignment'
  | 'truncation'
  /** A topic is deleted, and its partition was last seen offline or under-replicated. */
  | 'deletion';

/** What one cause did to one partition. */
export interface Impact {
  readonly cause: Fault | OwnCause;
  /** In the order of `EFFECTS`. */
  readonly effects: readonly Effect[];
  /** The broker that left, joined, took over or truncated, or else `NO_LEADER`. */
  readonly broker: number;
  readonly time: number | null;
  /** Empty for an inferred change. */
  readonly lines: readonly SourceLine[];
  readonly stateIndex: number;
  /** Null for what is no change of the leader or the ISR. */
  readonly change: Change | null;
  /** How long the high watermark certainly waited for a broker that had stopped fetching. */
  readonly hungMs: number | null;
}

const OF_ELECTION: Readonly<Record<Exclude<Election, 'recovery'>, OwnCause>> = {
  unclean: 'uncleanElection',
  outsideIsr: 'electionOutsideIsr',
  preferred: 'preferredElection',
  move: 'leaderMove',
};

export function addImpacts(impacts: Impact[], change: Change, faults: Faults): void {
  const { before, after, left, joined, election, source, state, stateIndex } = change;
  const time = change.time?.latest ?? null;
  const lines = source === 'inferred' ? [] : state.lines;
  const add = (
    cause: Impact['cause'],
    effects: Effect[],
    broker: number,
    hungMs: number | null = null,
  ) => impacts.push({ cause, effects, broker, time, lines, stateIndex, change, hungMs });

  const causeOf = (
    movement: Movement,
    ofOutage: Faults['returns'],
    unknown: OwnCause,
  ): Impact['cause'] =>
    movement.outage === undefined
      ? movement.reason === 'unknown'
        ? unknown
        : movement.reason
      : ((movement.reason === 'link' ? faults.links : ofOutage).get(movement.outage) ?? unknown);

  const decisive = decisiveDepartures(change);
  for (const movement of left) {
    // The unclean election has an impact of its own.
    if (election === 'unclean' && movement.reason === 'unknown') continue;
    const effects: Effect[] = ['lostReplica'];
    if (movement.broker === before.leader && after.isr?.length !== 0) effects.push('newLeader');
    if (after.mayBeOffline) effects.push('mayBeOffline');
    if (decisive.includes(movement)) effects.push(isOffline(after) ? 'offline' : 'belowMinIsr');
    add(
      causeOf(movement, faults.departures, 'departure'),
      effects,
      movement.broker,
      hungMsOf(change, movement),
    );
  }
  const leader = after.leader ?? NO_LEADER;
  if (election !== null && election !== 'recovery')
    add(OF_ELECTION[election], ['newLeader'], leader);
  for (const movement of source === 'inferred' ? [] : joined) {
    const isElected = election === 'recovery' && movement.broker === leader;
    const cause = causeOf(movement, faults.returns, 'rejoin');
    // A follower that was removed for lagging cannot have caught up without a leader.
    if (isElected && isOffline(before))
      add(cause === 'lag' ? 'leaderMove' : cause, ['regainedLeader'], leader);
    else add(cause, ['rejoined'], movement.broker);
  }
}

/** A broker that stops on purpose, or loses a log directory, says so at once. */
function hungMsOf({ time, lagMs }: Change, { outage, reason }: Movement): number | null {
  if (!outage?.began || time === null) return null;
  if (outage.cause === 'shutdown' || outage.cause === 'failedDirectory') return null;
  // Only the leader's line or the controller's dates the end of the wait.
  const logged = outage.leaving.length > 0 ? outage.removal?.time.latest : undefined;
  const removedAt = reason === 'link' && lagMs !== null ? time.earliest : (logged ?? -Infinity);
  const ms = Math.min(
    Math.min(time.latest, removedAt) - outage.began.latest,
    (reason === 'link' ? lagMs : null) ?? Infinity,
  );
  return ms > CLOCK_SKEW_MS && removedAt <= outage.window.latest ? ms : null;
}
