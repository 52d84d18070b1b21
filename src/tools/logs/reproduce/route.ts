// Chooses the moves that lead from one state to the next. Where there is a choice, an approach decides.

import type { BrokerId } from '#base/ids';
import { CLUSTER_COMMAND_MS_MAX } from '#base/limits';
import { without } from '#sim/models/kafka/assignment';
import { sameSet } from '#sim/models/kafka/state';
import { NO_LEADER, type Brokers } from '../evidence';
import {
  elect,
  fallBehind,
  keepOutsidersOut,
  prepareElection,
  reassign,
  rejoin,
  takeDown,
  type Outage,
} from './moves';
import { matches, type Waypoint } from './targets';
import type { Trial } from './trial';

export interface Approach {
  /** Followers leave by falling behind, whatever the evidence gives as the cause. */
  readonly ignoresCauses: boolean;
  /** A leader from outside the ISR is elected as it is, instead of catching up first. */
  readonly electsOutsider: boolean;
  /** The replicas are reordered for an election that their order would not allow. */
  readonly reorders: boolean;
  /** A new leader epoch begins even if the leader stays. */
  readonly raisesEpoch: boolean;
}

/** More than any change between two states of six replicas needs. */
const MOVES_MAX = 24;

/** Takes the trial to the waypoint, and returns whether it got there. */
export function travel(trial: Trial, to: Waypoint, approach: Approach): boolean {
  const { leaderEpoch, replicas, removing } = trial.partition;
  if (!sameSet(without(replicas, removing), to.replicas)) reassign(trial, to.replicas);
  for (let moves = 0; moves < MOVES_MAX; moves += 1) {
    const needsEpoch = approach.raisesEpoch && trial.partition.leaderEpoch === leaderEpoch;
    if (matches(to, trial.partition) && !needsEpoch) return true;
    if (!new Route(trial, to, approach, needsEpoch).move()) return false;
  }
  return false;
}

class Route {
  constructor(
    private readonly trial: Trial,
    private readonly to: Waypoint,
    private readonly approach: Approach,
    private readonly needsEpoch: boolean,
  ) {}

  move(): boolean {
    const { leader, isr } = this.trial.partition;
    const wanted = this.wantedLeader();
    if (wanted !== NO_LEADER && this.to.isr?.includes(wanted) === false) return false;
    if (leader === null) return this.endOutage(wanted);
    if (wanted === NO_LEADER) return this.beginOutage(leader);
    if (wanted === leader) return this.changeIsr(leader, this.to.isr ?? isr);
    if (isr.includes(wanted)) return this.failOver(leader, wanted, this.to.isr);
    if (!this.approach.electsOutsider) return rejoin(this.trial, wanted);
    if (isr.length > 1) return this.remove(leader, without(isr, [leader]));
    return (
      prepareElection(this.trial, wanted, this.to.unclean === true) &&
      takeDown(this.trial, leader, this.outageOf(leader))
    );
  }

  private wantedLeader(): BrokerId {
    const { leader, isr, likelyLeader, replicas } = this.to;
    if (leader !== null) return leader;
    const now = this.trial.partition;
    if (isr === null) return now.leader ?? NO_LEADER;
    const candidates = [now.leader, likelyLeader, ...replicas].filter((broker) => broker !== null);
    return candidates.find((broker) => isr.includes(broker)) ?? NO_LEADER;
  }

  /** Brokers join before others leave, so that the run has no smaller ISR than the evidence shows. */
  private changeIsr(leader: BrokerId, wanted: Brokers): boolean {
    const { isr, replicas } = this.trial.partition;
    const [joining] = without(wanted, isr);
    if (joining !== undefined) return rejoin(this.trial, joining);
    const leaving = without(isr, wanted);
    if (!this.needsEpoch) return this.remove(leader, leaving);
    const follower = leaving[0] ?? without(isr, [leader]).at(-1);
    const { epochBumpOnProposal, epochBumpOnShrink } = this.trial.state.settings.behaviour;
    if (follower !== undefined && epochBumpOnProposal)
      return this.remove(leader, leaving.length > 0 ? leaving : [follower]);
    if (follower !== undefined && epochBumpOnShrink) {
      return takeDown(this.trial, follower, this.outageOf(follower));
    }
    const successor = replicas.find((broker) => broker !== leader && isr.includes(broker));
    if (successor === undefined) return this.beginOutage(leader);
    keepOutsidersOut(this.trial, successor);
    return takeDown(this.trial, leader, this.outageOf(leader));
  }

  /** Removes those followers that the controller removed, one by one, and the others in one shrink. */
  private remove(leader: BrokerId, followers: Brokers): boolean {
    const { trial } = this;
    const canLag = 1.5 * trial.state.config.replicaLagTimeMaxMs < CLUSTER_COMMAND_MS_MAX;
    const lagging = followers.filter(
      (broker) =>
        canLag &&
        (this.approach.ignoresCauses || (this.to.departures?.[broker] ?? 'lag') === 'lag'),
    );
    return (
      without(followers, lagging).every((broker) =>
        takeDown(trial, broker, this.outageOf(broker)),
      ) &&
      (lagging.length === 0 || fallBehind(trial, leader, lagging))
    );
  }

  /** Moves the leadership to a member of the ISR. */
  private failOver(leader: BrokerId, successor: BrokerId, wanted: Brokers | null): boolean {
    const { trial } = this;
    const { isr, replicas } = trial.partition;
    const order = this.approach.reorders
      ? [successor, ...without(replicas, [successor])]
      : replicas;
    const ahead = order.slice(0, order.indexOf(successor));
    const [joining] = without(without(wanted ?? [], isr), ahead);
    if (joining !== undefined) return rejoin(trial, joining);

    const leaving = isr.filter(
      (broker) => ahead.includes(broker) || wanted?.includes(broker) === false,
    );
    if (!this.remove(leader, without(leaving, [leader]))) return false;
    const hasFailed = !this.approach.ignoresCauses && this.to.departures?.[leader] !== undefined;
    const stays = ahead.length === 0 && !leaving.includes(leader) && !hasFailed;
    const isReordered = !sameSet(order, replicas);
    if (isReordered) reassign(trial, order);
    keepOutsidersOut(trial, successor);
    const hasMoved = stays
      ? elect(trial, 'preferred')
      : takeDown(trial, leader, this.outageOf(leader));
    if (isReordered) reassign(trial, replicas);
    return hasMoved;
  }

  /** Without ELR, the last leader stays in the ISR of a partition that has no leader. */
  private beginOutage(leader: BrokerId): boolean {
    const { trial, to } = this;
    const { isr } = trial.partition;
    const [last = leader, ...others] = to.isr ?? [];
    const hasElr = trial.state.settings.behaviour.eligibleLeaderReplicas;
    if (to.leader === NO_LEADER && (others.length > 0 || to.isr?.length === (hasElr ? 1 : 0))) {
      return false;
    }
    if (!isr.includes(last)) return rejoin(trial, last);
    if (last !== leader) return this.failOver(leader, last, [last]);
    if (isr.length > 1) return this.remove(leader, without(isr, [leader]));
    return prepareElection(trial, null, false) && takeDown(trial, leader, this.outageOf(leader));
  }

  private endOutage(wanted: BrokerId): boolean {
    const { trial } = this;
    const { isr, elr, lastKnownLeader } = trial.partition;
    const eligible = [...isr, ...elr, ...(lastKnownLeader === null ? [] : [lastKnownLeader])];
    const isDirect =
      eligible.includes(wanted) || (this.approach.electsOutsider && wanted !== NO_LEADER);
    const candidate = isDirect ? wanted : eligible[0];
    if (candidate === undefined) return false;
    if (!prepareElection(trial, candidate, isDirect && this.to.unclean === true)) return false;
    return trial.partition.leader !== null || elect(trial, 'unclean');
  }

  /** Fencing proves only that heartbeats stopped. A broker that must stay eligible is paused, since a crash would end that. */
  private outageOf(broker: BrokerId): Outage {
    const { departures, isr, laterElected } = this.to;
    const departure = departures?.[broker];
    if (departure === 'shutdown') return departure;
    // It left and came back unseen, as in a rolling restart.
    if (departure === undefined && isr?.includes(broker) === true && this.to.leader !== NO_LEADER) {
      return 'shutdown';
    }
    const hasElr = this.trial.state.settings.behaviour.eligibleLeaderReplicas;
    return hasElr && laterElected.includes(broker) ? 'pause' : 'crash';
  }
}
