/** The rule that applies while nothing is being decided. It is read from a view, so its values change from frame to frame. */
import type { BrokerId } from '#core/ids';
import { isrConditionsOf } from '#core/isr-conditions';
import { isReplicaOffline } from '#core/log-dir-view';
import { lagsOf } from '#core/timeouts';
import {
  brokerOf,
  countedFollowers,
  leaderMinIsrOf,
  type BrokerInternals,
  type BrokerView,
  type ClusterView,
  type LogEnd,
} from '#core/view';
import { compare, condition } from '#core/why';
import { checkOf, decided } from './checks';
import type { Decider, Decision, Term } from './rule';

/** How the high watermark is computed, or why no leader computes it. In MiniKafka, a follower's three conditions. */
export function decisionInState(view: ClusterView<LogEnd>): Decision {
  const leader = brokerOf(view, view.partition.leader);
  if (leader === undefined)
    return decided('controller', [checkOf(condition('has no leader', true))], { kind: 'noLeader' });
  const { brokerId, internals, state, log, highWatermark } = leader;
  if (internals === null)
    return threeConditions(view) ?? lowest('cluster', [at(brokerId, log.endOffset)], highWatermark);
  return state === 'running' && internals.role === 'leader'
    ? highWatermarkOf(view, leader, internals)
    : absentLeader(view, leader);
}

/** Why a broker that still acts as the leader is not the leader; null if there is no such broker. */
export function deposedLeader({ brokers, partition }: ClusterView<LogEnd>): Decision | null {
  for (const { brokerId: broker, internals, believes, state } of brokers) {
    if (internals?.role !== 'leader' || broker === partition.leader) continue;
    if (believes === null || state !== 'running') continue;
    const [own, registered] = [believes.leaderEpoch, partition.leaderEpoch];
    const current = compare('own leader epoch', own, '>=', 'registered leader epoch', registered);
    return decided('controller', [checkOf(current, broker)], { kind: 'deposed', broker });
  }
  return null;
}

export function at(broker: BrokerId, position: number | null): Term {
  return { name: 'known position', value: position, broker };
}

export function lowest(decider: Decider, positions: readonly Term[], offset: number): Decision {
  const least = Math.min(...positions.map(({ value }) => value ?? -1));
  const kind = least === offset ? 'highWatermark' : least < offset ? 'stays' : 'notRecomputed';
  const sorted = positions.toSorted((one, other) => (one.broker ?? 0) - (other.broker ?? 0));
  return { decider, positions: sorted, checks: [], settings: [], verdict: { kind, offset } };
}

function highWatermarkOf(
  view: ClusterView<LogEnd>,
  leader: BrokerView<LogEnd>,
  own: BrokerInternals,
): Decision {
  const { brokerId, log, highWatermark: offset } = leader;
  const minIsr = leaderMinIsrOf(own);
  if (own.strictMinIsr === true && own.isr.length < minIsr) {
    const enough = compare('ISR size', own.isr.length, '>=', 'min.insync.replicas', minIsr);
    return decided(brokerId, [checkOf(enough)], { kind: 'stays', offset });
  }
  const limitMs = view.settings.replicaLagTimeMaxMs;
  const awaited = countedFollowers(view, leader, own);
  const holders = awaited.filter(({ logEndOffset }) => (logEndOffset ?? -1) <= offset);
  const lag = lagsOf(view).find(
    (each) => each.elapsedMs <= limitMs && holders.some((one) => one.brokerId === each.brokerId),
  );
  if (lag !== undefined && offset < log.endOffset) {
    const late = compare(
      'ms since caught up',
      lag.elapsedMs,
      '>',
      'replica.lag.time.max.ms',
      limitMs,
    );
    return decided(brokerId, [checkOf(late, lag.brokerId)], { kind: 'stays', offset });
  }
  const positions = awaited.map((each) => at(each.brokerId, each.logEndOffset));
  return lowest(brokerId, [at(brokerId, log.endOffset), ...positions], offset);
}

/** The registered leader does not act as one. If it is not running, the controller waits for its session to expire. */
function absentLeader(
  { controller, nowMs }: ClusterView<LogEnd>,
  leader: BrokerView<LogEnd>,
): Decision {
  const { brokerId: broker, state } = leader;
  const endsMs = controller?.brokers.find(({ brokerId }) => brokerId === broker)?.sessionEndsMs;
  if (state !== 'running' && controller?.state === 'running' && typeof endsMs === 'number') {
    const limitMs = controller.sessionTimeoutMs;
    const silentMs = limitMs - endsMs + nowMs;
    const expired = compare('ms without heartbeat', silentMs, '>', 'session timeout', limitMs);
    if (!expired.holds)
      return decided('controller', [checkOf(expired, broker)], { kind: 'keepsLeader', broker });
  }
  return decided(broker, [checkOf(condition(obstacleOf(leader), false), broker)], {
    kind: 'notServing',
    broker,
  });
}

/** The name of the first condition for serving as the leader that a broker fails. */
export function obstacleOf(broker: BrokerView<LogEnd>): string {
  if (broker.state !== 'running') return 'the broker is running';
  return isReplicaOffline(broker) ? 'in an online log directory' : 'acts as the leader';
}

/** MiniKafka's conditions for the follower whose membership a refresh would change, or else for the one that is furthest behind. */
function threeConditions(view: ClusterView<LogEnd>): Decision | null {
  const [first] = view.brokers
    .flatMap(({ brokerId: broker, log }) => {
      const conditions = isrConditionsOf(view, broker);
      if (conditions === null) return [];
      const checks = Object.values(conditions).map((each) => checkOf(each, broker));
      const qualifies = checks.every(({ isMet }) => isMet);
      const stays = qualifies === view.partition.isr.includes(broker);
      return { broker, checks, qualifies, stays, end: log.endOffset };
    })
    .sort(
      (one, other) =>
        Number(one.stays) - Number(other.stays) ||
        Number(one.qualifies) - Number(other.qualifies) ||
        one.end - other.end,
    );
  if (first === undefined) return null;
  const { broker, checks, qualifies } = first;
  return decided('cluster', checks, { kind: qualifies ? 'qualifies' : 'doesNotQualify', broker });
}
