// Rules in this file, stated in docs/rules.md:
// - OP-3 Automatic leader rebalancing (ReplicationControlManager.maybeBalancePartitionLeaders)

import type { Ms } from '../../../core/ids';
import { because, compareKnown } from '../../../core/why';
import type { KafkaSettings } from '../config-schema';
import { RULES } from '../rule-catalogue';
import type { Sim } from '../sim';
import { changePartition, publish, registeredPartition } from './controller';

/** Kafka's default for leader.imbalance.check.interval.seconds, in ms. */
const IMBALANCE_CHECK_MS = 300_000;

/** The timer of a controller that becomes active at `nowMs`; none without auto.leader.rebalance.enable. */
export function firstRebalance(settings: KafkaSettings, nowMs: Ms): { preferredElectionMs?: Ms } {
  return settings.autoLeaderRebalance === true
    ? { preferredElectionMs: nowMs + IMBALANCE_CHECK_MS }
    : {};
}

/** OP-3: the periodic preferred election, for a partition that its first replica does not lead. */
export function rebalanceLeader(sim: Sim): void {
  sim.updateController({ preferredElectionMs: sim.nowMs + IMBALANCE_CHECK_MS });
  const { leader, replicas } = registeredPartition(sim);
  const imbalanced = compareKnown('leader', leader, '!=', 'first replica', replicas[0] ?? null);
  if (!imbalanced.holds) return;
  const change = changePartition(
    sim,
    { election: 'preferred' },
    { cause: 'preferredElection', broker: null, why: because(RULES.preferredTimer, imbalanced) },
  );
  if (change !== null) publish(sim);
}
