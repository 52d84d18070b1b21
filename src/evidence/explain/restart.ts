/** Which broker can be restarted, judged by the last tool output and the last state of every partition. */
import { number } from '../../i18n/format';
import { brokersNamed, capitalized, paragraph } from '../../i18n/words';
import { NO_LEADER, type Brokers, type PartitionEvidence, type PartitionState } from '../evidence';
import type { Tone } from './explanation';
import { groupBy } from './group-by';
import { logOverview as t } from './messages/log-overview';
import { isBelowMinIsr, missingFromIsr, partitionName } from './partition';
import { presentOf } from './present';

export type Verdict =
  /** A partition would lose its only in-sync replica. */
  | 'offline'
  /** An ISR would be smaller than min.insync.replicas. */
  | 'blocksWrites'
  /** A partition without a leader waits for this broker. */
  | 'awaited'
  /** Safe unless an unknown min.insync.replicas is too high. */
  | 'conditional'
  /** Nothing gets worse, but a partition below min.insync.replicas lacks this broker. */
  | 'needed'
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
  readonly needed: PartitionEvidence[];
  isInSync: boolean;
  /** The smallest ISR that would remain among the partitions whose minimum is not certain. */
  smallest: number;
}

const TONES: Record<Verdict, Tone> = {
  offline: 'bad',
  blocksWrites: 'bad',
  awaited: 'warning',
  conditional: 'warning',
  needed: 'warning',
  safe: 'good',
  outOfSync: 'neutral',
};

/** Null without describe or kcat output, because a log does not say that its last state still holds. */
export function adviseRestart(partitions: readonly PartitionEvidence[]): RestartAdvice | null {
  if (partitions.every(({ lastOutput }) => lastOutput === null)) return null;
  const impacts = new Map<number, Impact>();
  const impactOn = (broker: number): Impact => {
    const impact = impacts.get(broker) ?? {
      offline: [],
      blocksWrites: [],
      awaited: [],
      needed: [],
      isInSync: false,
      smallest: Infinity,
    };
    impacts.set(broker, impact);
    return impact;
  };
  let judged = 0;
  let disputed = 0;
  let assumed: number | null = null;
  for (const partition of partitions) {
    const { output, last, isDisputed } = presentOf(partition);
    const states = [output, last].filter(isJudgeable);
    const { minIsr } = partition;
    const note = (list: PartitionEvidence[]): void => {
      if (list.at(-1) !== partition) list.push(partition);
    };
    if (states.length > 0) judged += 1;
    if (isDisputed) disputed += 1;
    for (const state of states) {
      const { elr, leader, replicas } = state;
      const isr = state.isr ?? [];
      for (const broker of replicas ?? []) impactOn(broker);
      if (leader === NO_LEADER) {
        const candidates = replicas?.length === 1 ? replicas : [...isr, ...(elr ?? [])];
        for (const broker of candidates) note(impactOn(broker).awaited);
        continue;
      }
      if (isBelowMinIsr(state, partition) === true) {
        for (const broker of missingFromIsr(state)) note(impactOn(broker).needed);
      }
      const remaining = isr.length - 1;
      for (const impact of isr.map(impactOn)) {
        impact.isInSync = true;
        if (remaining === 0) note(impact.offline);
        else if (minIsr !== null && remaining < minIsr.value) {
          note(impact.blocksWrites);
          if (!minIsr.certain) assumed = minIsr.value;
        } else if (minIsr?.certain !== true) impact.smallest = Math.min(impact.smallest, remaining);
      }
    }
  }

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
    ...(disputed > 0 ? [t().restartDisputed] : []),
    t().restartScope(number(judged), judged),
    ...(unjudged > 0 ? [t().restartUnjudged(number(unjudged))] : []),
    ...(assumed === null ? [] : [t().restartAssumes(assumed)]),
    ...(rows.some(({ verdict }) => verdict === 'conditional') ? [t().findMinIsr] : []),
  ];
  return { rows, caveats };
}

function isJudgeable(state: PartitionState | null): state is PartitionState {
  return state !== null && (state.isr !== null || state.leader === NO_LEADER);
}

function verdictOf(impact: Impact): { verdict: Verdict; answer: string; reason: string } {
  for (const verdict of ['offline', 'blocksWrites', 'awaited'] as const) {
    const affected = named(impact[verdict]);
    if (affected === null) continue;
    const answer = verdict === 'awaited' ? t().answerStartIt : t().answerNo;
    return { verdict, answer, reason: t()[`${verdict}Reason`](affected) };
  }
  const { smallest, isInSync } = impact;
  const needing = named(impact.needed);
  if (smallest !== Infinity) {
    const more = needing === null ? [] : [t().alsoNeeded(needing)];
    return {
      verdict: 'conditional',
      answer: t().answerIf(smallest),
      reason: paragraph([t().conditionalReason(smallest), ...more]),
    };
  }
  if (needing !== null) {
    return { verdict: 'needed', answer: t().answerIfNecessary, reason: t().neededReason(needing) };
  }
  return isInSync
    ? { verdict: 'safe', answer: t().answerYes, reason: t().safeReason }
    : { verdict: 'outOfSync', answer: t().answerYes, reason: t().outOfSyncReason };
}

function named(partitions: readonly PartitionEvidence[]): string | null {
  const [first] = partitions;
  if (first === undefined) return null;
  const others = partitions.length - 1;
  const name = partitionName(first);
  return others === 0 ? name : t().andOtherPartitions(name, number(others), others);
}
