/** Which broker can be restarted, judged by the last state of every partition. */
import { number } from '../../i18n/format';
import { brokersNamed, capitalized } from '../../i18n/words';
import { NO_LEADER, type Brokers, type PartitionEvidence } from '../evidence';
import type { Tone } from './explanation';
import { groupBy } from './group-by';
import { logOverview as t } from './messages/log-overview';
import { isSnapshot, lastStateOf, partitionName } from './partition';

export type Verdict =
  /** A partition would lose its only in-sync replica. */
  | 'offline'
  /** An ISR would be smaller than min.insync.replicas. */
  | 'blocksWrites'
  /** A partition without a leader waits for this broker. */
  | 'awaited'
  /** Safe unless an unknown min.insync.replicas is too high. */
  | 'conditional'
  | 'safe'
  | 'outOfSync';

export interface RestartAdvice {
  readonly rows: readonly {
    readonly brokers: Brokers;
    readonly verdict: Verdict;
    readonly tone: Tone;
    /** The brokers, the verdict and its reason in words. */
    readonly subject: string;
    readonly answer: string;
    readonly reason: string;
  }[];
  readonly caveats: readonly string[];
}

interface Impact {
  readonly offline: PartitionEvidence[];
  readonly blocksWrites: PartitionEvidence[];
  readonly awaited: PartitionEvidence[];
  isInSync: boolean;
  /** The smallest ISR that would remain among the partitions whose minimum is not certain. */
  smallest: number;
}

const TONES: Record<Verdict, Tone> = {
  offline: 'bad',
  blocksWrites: 'bad',
  awaited: 'warning',
  conditional: 'warning',
  safe: 'good',
  outOfSync: 'neutral',
};

/** Null unless describe or kcat output shows a last state, because a log does not say that its last state still holds. */
export function adviseRestart(partitions: readonly PartitionEvidence[]): RestartAdvice | null {
  const impacts = new Map<number, Impact>();
  const impactOn = (broker: number): Impact => {
    const impact = impacts.get(broker) ?? {
      offline: [],
      blocksWrites: [],
      awaited: [],
      isInSync: false,
      smallest: Infinity,
    };
    impacts.set(broker, impact);
    return impact;
  };
  let judged = 0;
  let hasSnapshot = false;
  let assumed: number | null = null;
  for (const partition of partitions) {
    const state = lastStateOf(partition);
    if (state === null || state.isr === null) continue;
    const { isr, elr, leader, replicas } = state;
    const { minIsr } = partition;
    judged += 1;
    hasSnapshot ||= isSnapshot(state);
    for (const broker of replicas ?? []) impactOn(broker);
    if (leader === NO_LEADER) {
      const candidates = replicas?.length === 1 ? replicas : [...isr, ...(elr ?? [])];
      for (const broker of new Set(candidates)) impactOn(broker).awaited.push(partition);
      continue;
    }
    const remaining = isr.length - 1;
    for (const impact of isr.map(impactOn)) {
      impact.isInSync = true;
      if (remaining === 0) impact.offline.push(partition);
      else if (minIsr !== null && remaining < minIsr.value) {
        impact.blocksWrites.push(partition);
        if (!minIsr.certain) assumed = minIsr.value;
      } else if (minIsr?.certain !== true) impact.smallest = Math.min(impact.smallest, remaining);
    }
  }
  if (!hasSnapshot) return null;

  const verdicts = [...impacts]
    .sort(([one], [other]) => one - other)
    .map(([broker, impact]) => ({ broker, ...verdictOf(impact) }));
  const rows = [...groupBy(verdicts, ({ reason }) => reason).values()].flatMap((group) => {
    const brokers = group.map(({ broker }) => broker);
    const subject = capitalized(brokersNamed(brokers));
    return group.slice(0, 1).map(({ verdict, answer, reason }) => ({
      brokers,
      verdict,
      tone: TONES[verdict],
      subject,
      answer,
      reason,
    }));
  });
  const unjudged = partitions.length - judged;
  const caveats = [
    t().restartScope(number(judged), judged),
    ...(unjudged > 0 ? [t().restartUnjudged(number(unjudged))] : []),
    ...(assumed === null ? [] : [t().restartAssumes(assumed)]),
    ...(rows.some(({ verdict }) => verdict === 'conditional') ? [t().findMinIsr] : []),
  ];
  return { rows, caveats };
}

function verdictOf(impact: Impact): { verdict: Verdict; answer: string; reason: string } {
  for (const verdict of ['offline', 'blocksWrites', 'awaited'] as const) {
    const [first] = impact[verdict];
    if (first === undefined) continue;
    const others = impact[verdict].length - 1;
    const name = partitionName(first);
    const affected = others === 0 ? name : t().andOtherPartitions(name, number(others), others);
    const answer = verdict === 'awaited' ? t().answerStartIt : t().answerNo;
    return { verdict, answer, reason: t()[`${verdict}Reason`](affected) };
  }
  if (!impact.isInSync)
    return { verdict: 'outOfSync', answer: t().answerYes, reason: t().outOfSyncReason };
  const { smallest } = impact;
  if (smallest === Infinity)
    return { verdict: 'safe', answer: t().answerYes, reason: t().safeReason };
  return {
    verdict: 'conditional',
    answer: t().answerIf(smallest),
    reason: t().conditionalReason(smallest),
  };
}
