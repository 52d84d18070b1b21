import { CLUSTER_INTERVAL_MIN_MS } from '#base/limits';
import type { KafkaConfig, KafkaSettings } from '#sim/models/kafka/config-schema';
import { kafkaDefaults, settingsOf } from '#sim/models/kafka/defaults';
import { kafkaDefinition } from '#sim/models/kafka/definition';
import { sorted } from '#sim/models/kafka/state';
import {
  defaultsOf,
  isKnownVersion,
  knownVersionFor,
  versionOf,
  versionSettings,
} from '#sim/models/kafka/versions';
import { NO_LEADER, type Brokers } from '../evidence';
import type { Goal, KnownValue } from './goal';
import { brokersOf, isElectedFromOutside } from './targets';

/** The producer sends a record this often, and less often in a long incident, whose run would get slow to open. */
const SEND_INTERVAL_MS = 5_000;
const LONG_SEND_INTERVAL_MS = 15_000;
const LONG_FROM_STATES = 40;

export function sendIntervalOf({ clients }: KafkaConfig): number {
  return clients?.producers[0]?.intervalMs ?? SEND_INTERVAL_MS;
}

/** The configurations to try, the most plausible first. They differ only in what the evidence leaves open. */
export function configsFor(goal: Goal, replicas: Brokers): readonly KafkaConfig[] {
  const { states } = goal;
  const brokers = sorted(brokersOf(goal));
  const base = kafkaDefinition.defaultConfig;
  const lagMs =
    goal.lagTimeMs ?? (goal.version ? defaultsOf(goal.version) : base).replicaLagTimeMaxMs;
  const wantedMs = states.length < LONG_FROM_STATES ? SEND_INTERVAL_MS : LONG_SEND_INTERVAL_MS;
  const intervalMs = Math.min(wantedMs, Math.ceil(lagMs / 2));

  // These two settings decide nothing about leaders and ISRs unless a leader comes from outside the ISR.
  const hasOutsider = states.some((state, index) => isElectedFromOutside(states[index - 1], state));
  const rules = rulesFor(goal, hasOutsider);
  const leastMinIsr = Math.max(
    1,
    ...states.map(({ underMinIsr, isr }) => (underMinIsr === true ? (isr ?? []).length + 1 : 1)),
  );
  const elrMinIsrs =
    hasOutsider && rules.behaviour.eligibleLeaderReplicas ? [2, replicas.length] : [];
  const minIsrs = valuesOf(goal.minIsr, [leastMinIsr, ...elrMinIsrs]).filter(
    (value) => value >= leastMinIsr || goal.minIsr?.certain === true,
  );
  const uncleans = valuesOf(goal.uncleanElection, hasOutsider ? [false, true] : []);

  return (uncleans.length === 0 ? [false] : uncleans).flatMap((uncleanLeaderElection) =>
    minIsrs.map((minInsyncReplicas) => ({
      ...base,
      brokers,
      minInsyncReplicas,
      replicaLagTimeMaxMs: lagMs,
      kafka: {
        ...kafkaDefaults(brokers),
        ...timesFor(lagMs, kafkaDefaults(brokers)),
        // The search makes every election itself. `withRebalancing` turns this on again where it can.
        autoLeaderRebalance: false,
        replicas,
        uncleanLeaderElection,
        ...rules,
      },
      clients: { producers: [{ client: 'producer', intervalMs }], consumers: [] },
    })),
  );
}

/** The settings of a configuration that the evidence does not give. */
export function assumedIn(config: KafkaConfig, goal: Goal): readonly string[] {
  const settings = [
    ['min.insync.replicas', config.minInsyncReplicas, goal.minIsr?.value],
    [
      'unclean.leader.election.enable',
      config.kafka?.uncleanLeaderElection ?? false,
      goal.uncleanElection?.value,
    ],
    ['replica.lag.time.max.ms', config.replicaLagTimeMaxMs, goal.lagTimeMs],
    ['auto.leader.rebalance.enable', settingsOf(config).autoLeaderRebalance, true],
    ['acks', 'all', null],
  ] as const;
  return [
    ...(isKnownVersion(goal.version ?? '')
      ? []
      : [`Kafka ${versionOf(settingsOf(config)).version}`]),
    ...settings
      .filter(([, used, known]) => used !== known)
      .map(([name, used]) => `${name}=${String(used)}`),
  ];
}

function valuesOf<Value>(
  known: KnownValue<Value> | null | undefined,
  others: readonly Value[],
): readonly Value[] {
  if (known?.certain === true) return [known.value];
  return [...new Set([...(known ? [known.value] : []), ...others])];
}

/** The rules of the version that the evidence names, corrected by what its states show. */
function rulesFor(
  { states, version = null, usesZooKeeper, usesElr }: Goal,
  hasOutsider: boolean,
): Pick<KafkaSettings, 'version' | 'behaviour'> {
  const leaderless = states.flatMap(({ leader, isr }) =>
    leader === NO_LEADER && isr ? [isr] : [],
  );
  const keepsLastMember = leaderless.some((isr) => isr.length > 0);
  const hasElr = usesElr === true || states.some(({ isr }) => isr?.length === 0);
  const bumpsEpoch =
    usesZooKeeper === true ||
    states.some(({ leader, leaderEpoch, isr }, index) => {
      const before = states[index - 1];
      if (leader === null || leaderEpoch === null) return false;
      // Every version begins a new epoch when a reassignment ends with its new replica joining (RA-5).
      if (isr?.some((broker) => before?.isr?.includes(broker) === false) === true) return false;
      return before?.leader === leader && before.leaderEpoch === leaderEpoch - 1;
    });
  // With ZooKeeper, a leader's own shrink keeps the leader epoch.
  const keepsEpoch = states.some(({ leaderEpoch, isr }, index) => {
    const before = states[index - 1];
    if (leaderEpoch === null || before?.leaderEpoch !== leaderEpoch) return false;
    return before.isr?.some((broker) => isr?.includes(broker) === false) === true;
  });
  const guessed = bumpsEpoch && !hasElr ? '2.7' : keepsLastMember ? '4.0' : '4.4';
  // A leader from outside the ISR may have been elected through the unclean setting, which not every KRaft version heeds.
  const mode = usesZooKeeper === true ? 'zookeeper' : hasOutsider ? 'unknown' : 'usual';
  const named = versionSettings(knownVersionFor(version ?? guessed), mode);
  const behaviour = {
    ...named.behaviour,
    ...(bumpsEpoch && !hasElr ? { epochBumpOnShrink: true } : {}),
    ...(keepsEpoch ? { epochBumpOnProposal: false } : {}),
    ...(hasElr ? { eligibleLeaderReplicas: true, lastKnownLeaderAlive: true } : {}),
    ...(keepsLastMember ? { eligibleLeaderReplicas: false } : {}),
  };
  return { ...named, behaviour };
}

/**
 * Kafka's default timeouts, shortened to suit a short lag limit. Otherwise healthy followers would drop out of the ISR,
 * and the leader would always remove a crashed one before the controller fenced it.
 */
function timesFor(lagMs: number, defaults: KafkaSettings): Partial<KafkaSettings> {
  const atMost = (usualMs: number, share: number, leastMs = CLUSTER_INTERVAL_MIN_MS): number =>
    Math.min(usualMs, Math.max(leastMs, Math.floor(lagMs * share)));
  return {
    replicaFetchWaitMaxMs: atMost(defaults.replicaFetchWaitMaxMs, 1 / 16),
    replicaFetchBackoffMs: atMost(defaults.replicaFetchBackoffMs, 1 / 4),
    brokerSessionTimeoutMs: atMost(defaults.brokerSessionTimeoutMs, 3 / 4, 400),
    brokerHeartbeatIntervalMs: atMost(defaults.brokerHeartbeatIntervalMs, 1 / 6, 100),
  };
}
