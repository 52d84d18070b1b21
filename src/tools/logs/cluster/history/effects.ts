/** What each line of a partition shows that the one before did not. */
import { NO_LEADER, type Brokers, type PartitionEvidence, type Sourced } from '../../evidence';
import { deletionTime } from '../../explain/incarnations';
import { missingFromIsr, without } from '../../explain/partition';
import { CLOCK_SKEW_MS } from '../../history/bounds';
import { isOffline, type Change } from '../../history/change';
import type { PartitionHistory } from '../../history/changes';
import type { Truncation } from '../../history/truncations';

/** What can happen to a partition, with the most telling last. */
export const EFFECTS = [
  'deletedUnderReplicated',
  'deletedOffline',
  'rejoined',
  'truncated',
  'lostReplica',
  'regainedLeader',
  'newLeader',
  'belowMinIsr',
  'offline',
  'truncatedCommitted',
] as const;
export type Effect = (typeof EFFECTS)[number];

export function byEffect(countOf: (effect: Effect) => number): Record<Effect, number> {
  const counts = {} as Record<Effect, number>;
  for (const effect of EFFECTS) counts[effect] = countOf(effect);
  return counts;
}

export type ChangeKind =
  /** A leader logs that it removes a follower. */
  | 'lag'
  | 'departure'
  | 'rejoin'
  | 'offline'
  | 'belowMinIsr'
  | 'rejectedWrite'
  | 'preferredElection'
  | 'leaderMove'
  | 'uncleanElection'
  /** No line marks it as unclean. */
  | 'electionOutsideIsr'
  | 'reassignment'
  | 'truncation'
  /** A topic is deleted, and its partition was last seen offline or under-replicated. */
  | 'deletion';

/** One thing that a line shows of one partition. */
export interface Impact extends Pick<Sourced, 'time' | 'lines'> {
  readonly kind: ChangeKind;
  /** In the order of `EFFECTS`. */
  readonly effects: readonly Effect[];
  /** The broker that left, joined, took over or truncated, or else `NO_LEADER`. */
  readonly broker: number;
  /** The leader that removed it. */
  readonly observer?: number | undefined;
  /** The line is from the moment of the change, and no other change came since the line before. */
  readonly isExact: boolean;
  /** Its line is from an output that is only known to be no older than `time`. */
  readonly isSeenLater: boolean;
  readonly stateIndex: number;
}

const OF_ELECTION: Readonly<Record<NonNullable<Change['election']>, ChangeKind>> = {
  unclean: 'uncleanElection',
  outsideIsr: 'electionOutsideIsr',
  preferred: 'preferredElection',
  move: 'leaderMove',
  recovery: 'leaderMove',
};

/** The values that lines last gave. */
interface Shown {
  readonly leader: number | null;
  readonly isr: Brokers | null;
  /** The line just before gave that ISR. */
  readonly isFresh: boolean;
  readonly harm: 'offline' | 'belowMinIsr' | null;
}

export function impactsOfStates({ changes, assignments, partition }: PartitionHistory): Impact[] {
  const impacts: Impact[] = [];
  let shown: Shown | null = null;
  for (const change of changes) {
    const { source, state, stateIndex, election, isFirst, isDirect } = change;
    const proposal = confirmedProposal(change);
    if (source === 'inferred') continue;
    const before: Shown =
      isFirst || shown === null
        ? impliedBy(change)
        : shown.isr === null && source === 'log'
          ? { ...shown, isr: impliedBy(change).isr }
          : shown;
    const after: Shown = (shown = shownBy(change, before, partition));
    // One output shows no event, and a proposal without an answer does not date one.
    if (isFirst ? source === 'output' : proposal === null && change.proposal?.time === state.time)
      continue;
    const isStep = (isDirect || proposal !== null) && before.isFresh;
    const isExact = isStep && !change.mayBeLate;
    const add = (kind: ChangeKind, effects: Effect[], broker = NO_LEADER): void => {
      const shownIn = kind === 'lag' && proposal !== null ? proposal : state;
      const { time, lines } = shownIn;
      impacts.push({
        kind,
        effects,
        broker,
        time,
        lines,
        isExact,
        isSeenLater: shownIn === state && state.isSeenLater === true,
        stateIndex,
        observer: kind === 'lag' ? proposal?.broker : undefined,
      });
    };
    const left = without(before.isr, after.isr);
    const leader = after.leader ?? NO_LEADER;
    const isElected = leader !== NO_LEADER && leader !== (before.leader ?? leader);
    const isRisky = election === 'unclean' || election === 'outsideIsr';
    const isReplaced = isElected && !isRisky && isStep && left.includes(before.leader ?? NO_LEADER);
    const harm = after.harm === before.harm ? null : after.harm;
    // After a gap in the lines, any broker may have been the last to leave.
    const isHarmOfRemoval = isStep && left.length > 0;
    for (const broker of left) {
      const effects: Effect[] = ['lostReplica'];
      if (isReplaced && broker === before.leader) effects.push('newLeader');
      if (harm !== null && isHarmOfRemoval) effects.push(harm);
      const isMoved = assignments.movesOut(broker, state, stateIndex);
      add(
        isMoved ? 'reassignment' : proposal?.from.includes(broker) ? 'lag' : 'departure',
        effects,
        broker,
      );
    }
    if (isRisky || (isElected && !isReplaced))
      add(
        OF_ELECTION[election ?? 'move'],
        [before.harm === 'offline' && !isRisky ? 'regainedLeader' : 'newLeader'],
        leader,
      );
    if (harm !== null && !isHarmOfRemoval) add(harm, [harm]);
    for (const broker of without(after.isr, before.isr)) {
      if (broker === leader && after.isr?.length === 1) continue;
      add(
        assignments.movesIn(broker, stateIndex) ? 'reassignment' : 'rejoin',
        ['rejoined'],
        broker,
      );
    }
  }
  return impacts;
}

/** After a gap, the ISR that was proposed may have come about in another way. */
function confirmedProposal({ proposal, isDirect, state }: Change): Change['proposal'] {
  if (isDirect || proposal?.answer !== 'unanswered') return proposal;
  const isSeen = state.lines.some(
    ({ form, time }) =>
      form !== proposal.lines[0]?.form &&
      Math.abs((time ?? NaN) - (proposal.time ?? NaN)) <= CLOCK_SKEW_MS,
  );
  return isSeen ? proposal : null;
}

function shownBy({ state, after }: Change, before: Shown, { minIsr }: PartitionEvidence): Shown {
  const { leader, isr } = state;
  if (leader === NO_LEADER) return { leader, isr: [], isFresh: true, harm: 'offline' };
  // An ISR that was too small before may be so only under a minimum that was raised later.
  const wasEnough = (before.isr?.length ?? 0) >= (minIsr?.value ?? (isr?.length ?? 0) + 1);
  const hasFallen = isr !== null && (before.harm === 'offline' || wasEnough);
  const isBelow =
    (hasFallen || before.harm === 'belowMinIsr') && (isr === null || after.isBelowMinIsr);
  return {
    leader: leader ?? before.leader,
    isr: isr ?? before.isr,
    isFresh: isr !== null,
    harm: isBelow ? 'belowMinIsr' : null,
  };
}

/** A first line can list the replicas and name the previous leader. In a new partition, nobody has left yet. */
function impliedBy({ state }: Change): Shown {
  const { isr, leaderEpoch, partitionEpoch } = state;
  const leader = leaderEpoch === 0 ? null : state.previousLeader;
  const gone = partitionEpoch === 0 ? [] : missingFromIsr(state);
  return {
    leader,
    isr: isr && [...new Set([...isr, ...gone, ...(leader === null ? [] : [leader])])],
    isFresh: false,
    harm: null,
  };
}

/** The deletion of a partition that is in trouble would otherwise read as its recovery. */
export function impactsOfFacts(
  partition: PartitionEvidence,
  last: Change | undefined,
  truncations: readonly Truncation[],
): Impact[] {
  const impacts = truncations.map(({ fact, broker, isBelowHighWatermark }) =>
    ofFact(
      'truncation',
      fact,
      isBelowHighWatermark ? ['truncated', 'truncatedCommitted'] : ['truncated'],
      broker,
    ),
  );
  for (const each of partition.facts)
    if (each.kind === 'notEnoughReplicas')
      impacts.push(ofFact('rejectedWrite', each, ['belowMinIsr'], null));
  const fact = partition.facts.at(-1);
  if (!fact || deletionTime(partition) === null || !last?.after.isUnderReplicated) return impacts;
  return [
    ...impacts,
    ofFact(
      'deletion',
      fact,
      [isOffline(last.after) ? 'deletedOffline' : 'deletedUnderReplicated'],
      null,
    ),
  ];
}

function ofFact(
  kind: ChangeKind,
  { time, lines, afterState }: PartitionEvidence['facts'][number],
  effects: Effect[],
  broker: number | null,
): Impact {
  return {
    kind,
    effects,
    broker: broker ?? NO_LEADER,
    time,
    lines,
    isExact: true,
    isSeenLater: false,
    stateIndex: afterState,
  };
}
