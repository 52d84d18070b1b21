/** Words a partition's history, with an event for each state, fact and event of a broker. */
import {
  NO_LEADER,
  type BrokerEvent,
  type Brokers,
  type ClusterEvidence,
  type PartitionEvidence,
  type PartitionFact,
  type PartitionState,
  type Sourced,
} from '../evidence';
import {
  isOffline,
  lengthOf,
  periodsOf,
  type Change,
  type Movement,
  type Period,
} from '../history/change';
import { PartitionHistory } from '../history/changes';
import { sourcesOf } from '../history/sources';
import { isDeparture } from '../history/outage-lines';
import type { Proposal } from '../history/proposals';
import { explainBrokerEvent } from './broker-event';
import type {
  BrokerStatus,
  ExplainedEvent,
  Explanation,
  PrintedOffsets,
  Situation,
} from './explanation';
import { explainFact, proposedBrokers } from './fact';
import { incarnationsOf, type Incarnation } from './incarnations';
import { brokersOf, isBelowMinIsr, isNextState, minIsrOf, without } from './partition';
import { removedBy, replicasAfter, type ReassignmentPeriod } from './reassignment-period';
import { addedByReassignments, reassignmentsIn } from './reassignments';
import logBrokers from '#texts/log-brokers';
import { sequenceOf, withLinesOf, type StateEntry } from './sequence';
import { explainChange, explainFirstState, explainUnorderedLeader } from './state';

const UNKNOWN: Situation = {
  leader: null,
  leaderEpoch: null,
  partitionEpoch: null,
  isr: null,
  replicas: null,
  elr: null,
  observers: null,
  minIsr: null,
  belowMinIsr: null,
  believed: false,
  isDeleted: false,
  unprovenReplicas: [],
  statuses: new Map(),
};

/** A broker that is in a new ISR this long after its outage began has returned unseen. */
const OUTLIVED_MS = 60_000;

/** How many inferred changes can come before the one that a broker's event causes: returns, and outages without an event. */
const LOOKAHEAD = 10;

const STATUSES: Partial<Record<BrokerEvent['kind'], BrokerStatus>> = {
  fenced: 'fenced',
  controlledShutdown: 'shuttingDown',
  stopped: 'stopped',
  zkSessionLost: 'sessionLost',
};

export function explainEvents(
  partition: PartitionEvidence,
  cluster: ClusterEvidence,
): readonly ExplainedEvent[] {
  const timeline = new Timeline(partition, cluster);
  const events = sequenceOf(partition, cluster).map((entry) => {
    if (entry.type === 'state') return timeline.state(entry);
    return entry.type === 'fact' ? timeline.fact(entry.item) : timeline.brokerEvent(entry.item);
  });
  const last = events.pop();
  return last === undefined
    ? []
    : [...events, { ...last, changes: [...last.changes, ...timeline.take(() => true)] }];
}

/** A change that no event has shown yet, with the index of the state that shows or follows it. */
interface Pending {
  readonly change: Change;
  readonly upTo: number;
}

class Timeline {
  private situation: Situation;
  private before: PartitionState | null = null;
  private lastLeader: number | null = null;
  private lastEpoch: number | null = null;
  private lastIsr: Brokers | null = null;
  private readonly outages = new Map<number, BrokerEvent>();
  /** Of all incarnations, with the next one last. */
  private readonly pending: Pending[] = [];
  private readonly offlineUntil = new Map<Change | null, Period>();
  private readonly departures = new Map<number, Movement & { readonly change: Change }>();
  private stateIndex = -1;
  /** By the index of the state that ends them. */
  private readonly reassignments = new Map<number, ReassignmentPeriod>();
  private readonly incarnations: readonly Incarnation[];
  private incarnation = 0;

  constructor(
    private readonly partition: PartitionEvidence,
    private readonly cluster: ClusterEvidence,
  ) {
    this.incarnations = incarnationsOf(partition);
    const first = this.incarnations[0]?.partition ?? partition;
    this.situation = { ...UNKNOWN, minIsr: withoutSource(minIsrOf(first.states[0], first)) };
    for (const { partition: own, firstState } of this.incarnations) {
      const { changes } = new PartitionHistory(own, sourcesOf(cluster));
      let shown = -1;
      for (const change of changes) {
        if (change.source !== 'inferred') shown = change.stateIndex;
        this.pending.push({
          change,
          upTo: firstState + shown + Number(change.source === 'inferred'),
        });
      }
      for (const period of periodsOf(changes, isOffline)) this.offlineUntil.set(period.end, period);
      for (const period of reassignmentsIn(own))
        if (period.to !== null) this.reassignments.set(firstState + period.to, period);
    }
    this.pending.reverse();
  }

  state({ item: after, index, proposal }: StateEntry): ExplainedEvent {
    this.incarnation = this.incarnations.findLastIndex(({ firstState }) => firstState <= index);
    const incarnation = this.incarnations[this.incarnation];
    const partition = incarnation?.partition ?? this.partition;
    const isNewTopic = index > 0 && incarnation?.firstState === index;
    if (after.orderUnknown || isNewTopic) {
      this.before = this.lastLeader = this.lastIsr = null;
      this.departures.clear();
    }
    if (isNewTopic) this.lastEpoch = null;
    const { cluster, before, lastLeader, lastIsr, outages, departures } = this;
    this.stateIndex = index;
    const changes = this.take(({ upTo }) => upTo <= index);
    const entry = changes.findLast(({ source }) => source !== 'inferred');
    const [offline] = changes.flatMap((change) => this.offlineUntil.get(change) ?? []);
    const removed = without(lastIsr, after.isr);
    const added = without(after.isr, lastIsr);
    const { leader, leaderEpoch, partitionEpoch, isr, elr, observers, believed } = after;
    const ended = this.reassignments.get(index);
    const unproven =
      incarnation?.firstState === index
        ? this.unprovenHolders(partition)
        : this.situation.unprovenReplicas;
    const known = isNewTopic ? null : this.situation.replicas;
    const replicas = after.replicas ?? (ended && known ? replicasAfter(ended, known) : known);
    const reassignment =
      ended === undefined ? null : { adding: ended.adding, removed: removedBy(ended), replicas };
    const explanation =
      before === null
        ? explainFirstState(after, partition, isNewTopic)
        : explainChange({
            ...{ partition, cluster, before, after, lastLeader, lastIsr, removed, added },
            ...{
              proposal,
              reassignment,
              entry,
              departures,
              offline: offline === undefined ? null : lengthOf(offline),
              lastEpoch: this.lastEpoch,
              lastElr: this.situation.elr,
            },
            isDirect: isNextState(before, after, partition),
          });

    // A broker that joins the ISR or is elected has come back, whether or not a line says so.
    const isElected = leader !== null && lastLeader !== null && leader !== lastLeader;
    const outlived =
      leader === NO_LEADER
        ? []
        : (isr ?? []).filter(
            (broker) => (after.time ?? 0) - (outages.get(broker)?.time ?? Infinity) > OUTLIVED_MS,
          );
    for (const broker of [...added, ...outlived, ...(isElected ? [leader] : [])]) {
      this.setStatus(broker, null);
      outages.delete(broker);
      departures.delete(broker);
    }
    this.markOffline(after.offlineReplicas);
    this.before = after;
    this.lastLeader = leader ?? lastLeader;
    this.lastEpoch = leaderEpoch ?? this.lastEpoch;
    this.lastIsr = isr ?? lastIsr;
    this.situation = {
      ...{ leader, leaderEpoch, partitionEpoch, isr, elr, observers, believed },
      replicas,
      minIsr: withoutSource(minIsrOf(after, partition)),
      belowMinIsr: isBelowMinIsr(after, partition),
      isDeleted: false,
      unprovenReplicas: replicas === null ? without(unproven, isr ?? []) : [],
      statuses: this.situation.statuses,
    };
    return {
      ...this.event(
        explanation,
        proposal === null ? after : { ...withLinesOf(proposal, after), time: after.time },
      ),
      timeInherited: after.timeInherited,
      stateIndex: index,
      changes,
      // A broker that is away prints its offsets for this state only after it has returned.
      offsets:
        proposal === null
          ? stateOffsets(after).filter(({ broker }) => !this.situation.statuses.has(broker))
          : proposalOffsets(proposal),
      removed,
      added,
    };
  }

  fact(fact: PartitionFact): ExplainedEvent {
    if (fact.kind === 'topicDeleted')
      this.situation = { ...UNKNOWN, isDeleted: true, statuses: this.situation.statuses };
    if (fact.kind === 'gap') {
      const { replicas, minIsr, unprovenReplicas, statuses } = this.situation;
      this.situation = { ...UNKNOWN, replicas, minIsr, unprovenReplicas, statuses };
      // A gap has no time of its own, and the states on its two sides prove it.
      const lines = this.partition.states
        .slice(Math.max(0, fact.afterState), fact.afterState + 2)
        .flatMap((state) => state.lines.slice(0, 1));
      return this.event(explainFact(fact), { time: null, lines, lineCount: lines.length });
    }
    if (fact.kind === 'detailsChanged') {
      this.markOffline(fact.offlineReplicas);
      const { replicas, elr } = this.situation;
      this.situation = {
        ...this.situation,
        replicas: fact.replicas ?? replicas,
        ...(fact.replicas === null ? {} : { unprovenReplicas: [] }),
        elr: fact.elr ?? elr,
      };
      if (this.before !== null && fact.addingReplicas !== null) {
        this.before = { ...this.before, addingReplicas: fact.addingReplicas };
      }
    }
    if (fact.kind === 'stale' && fact.reason === 'deposedLeader' && fact.observed.leader !== null) {
      const isUnordered = this.before?.time === null && fact.time !== null;
      if (isUnordered && !this.partition.fromMetadataDump) {
        return this.event(explainUnorderedLeader(fact.observed.leader), fact);
      }
    }
    const event = this.event(explainFact(fact), fact);
    if (fact.kind === 'proposal') {
      return { ...event, offsets: proposalOffsets(fact), proposed: proposedBrokers(fact) };
    }
    if (fact.kind !== 'truncation' || fact.broker === null) return event;
    return {
      ...event,
      offsets: [{ broker: fact.broker, endOffset: fact.offset, highWatermark: null }],
    };
  }

  brokerEvent(event: BrokerEvent): ExplainedEvent {
    const { broker, kind } = event;
    const earlier = this.outages.get(broker);
    // A broker that has started again stays fenced until the controller says otherwise.
    const staysFenced = kind !== 'unfenced' && this.situation.statuses.get(broker) === 'fenced';
    this.setStatus(broker, STATUSES[kind] ?? (staysFenced ? 'fenced' : null));
    if (!isDeparture(event)) this.outages.delete(broker);
    else if (earlier === undefined) this.outages.set(broker, event);
    const explanation = explainBrokerEvent(event, earlier);
    const isCaused = ({ change, upTo }: Pending): boolean =>
      upTo === this.stateIndex + 1 &&
      change.source === 'inferred' &&
      change.left[0]?.outage?.removal?.event === event;
    const caused = this.before === null ? undefined : this.pending.slice(-LOOKAHEAD).find(isCaused);
    if (caused === undefined) return this.event(explanation, event);

    const { after } = caused.change;
    const remaining = this.pending.lastIndexOf(caused);
    const changes = this.take(() => this.pending.length > remaining);
    const isDown = isOffline(after);
    const result = isDown
      ? 'inferredOffline'
      : after.mayBeOffline
        ? 'inferredMaybeOffline'
        : 'inferredRemoval';
    this.situation = {
      ...this.situation,
      ...{ leader: after.leader, leaderEpoch: null, partitionEpoch: null, believed: false },
      isr: after.mayBeOffline ? null : after.isr,
      belowMinIsr: after.isBelowMinIsr || null,
    };
    if (isDown) this.lastLeader = NO_LEADER;
    else if (!after.mayBeOffline) this.lastIsr = after.isr;
    const details = [...explanation.details, logBrokers()[result](broker)];
    const tone = isDown ? 'bad' : explanation.tone;
    return { ...this.event({ ...explanation, tone, details }, event), changes, removed: [broker] };
  }

  /** Takes the next changes for as long as `holds`, and notes who left in them. */
  take(holds: (next: Pending) => boolean): Change[] {
    const changes: Change[] = [];
    for (let next; (next = this.pending.at(-1)) && holds(next); this.pending.pop()) {
      const { change } = next;
      changes.push(change);
      for (const movement of change.left)
        this.departures.set(movement.broker, { ...movement, change });
    }
    return changes;
  }

  private unprovenHolders(own: PartitionEvidence): Brokers {
    return [...addedByReassignments(own), ...without(brokersOf(this.partition), brokersOf(own))];
  }

  private event(explanation: Explanation, { time, lines, lineCount }: Sourced): ExplainedEvent {
    return {
      ...explanation,
      ...{ time, lines, lineCount, timeInherited: false, stateIndex: null },
      incarnation: this.incarnation,
      ...{
        situation: this.situation,
        changes: [],
        offsets: [],
        removed: [],
        added: [],
        proposed: [],
      },
    };
  }

  private setStatus(broker: number, status: BrokerStatus | null): void {
    const statuses = new Map(this.situation.statuses);
    if (status === null) statuses.delete(broker);
    else statuses.set(broker, status);
    this.situation = { ...this.situation, statuses };
  }

  private markOffline(offline: Brokers | null): void {
    if (offline === null) return;
    for (const [broker, status] of this.situation.statuses) {
      if (status === 'offline') this.setStatus(broker, null);
    }
    for (const broker of offline) {
      if (!this.situation.statuses.has(broker)) this.setStatus(broker, 'offline');
    }
  }
}

function withoutSource(minIsr: Situation['minIsr']): Situation['minIsr'] {
  return minIsr && { value: minIsr.value, certain: minIsr.certain };
}

function stateOffsets({
  offsets,
  leader,
  highWatermark,
}: PartitionState): readonly PrintedOffsets[] {
  if (
    leader === null ||
    highWatermark === null ||
    offsets.some(({ broker }) => broker === leader)
  ) {
    return offsets;
  }
  return [...offsets, { broker: leader, endOffset: null, highWatermark }];
}

function proposalOffsets({
  broker,
  endOffset,
  highWatermark,
  outOfSync,
}: Proposal): readonly PrintedOffsets[] {
  return [
    ...(endOffset === null ? [] : [{ broker, endOffset, highWatermark }]),
    ...outOfSync
      .filter((follower) => follower.endOffset >= 0)
      .map((follower) => ({
        broker: follower.broker,
        endOffset: follower.endOffset,
        highWatermark: null,
      })),
  ];
}
