/** Which broker can be restarted, judged by the last tool output and the last state of every partition. */
import { number } from '../../i18n/format';
import { brokersNamed, capitalized, paragraph } from '../../i18n/words';
import { describeTopicConfigs, describeTopics, has, SINCE } from '../../input/kafka-tools';
import type { Cluster } from '../cluster/cluster';
import { awaitedBy, isJudgeable, type Layout } from '../cluster/layout';
import { NO_LEADER, type Brokers, type OutputSource } from '../evidence';
import type { Tone } from './explanation';
import { groupBy } from '../../core/group-by';
import { logDoubts } from './messages/log-doubts';
import { logOverview as t } from './messages/log-overview';
import { partitionName } from './partition';
import { restartDoubts } from './restart-doubts';
import { inShort } from './summary';
import { sayOf, Tally } from './tally';
import { timeParts } from './time';

export type Verdict =
  /** A partition would lose its only in-sync replica. */
  | 'offline'
  /** An ISR would be smaller than min.insync.replicas. */
  | 'blocksWrites'
  /** A partition without a leader waits for this broker. */
  | 'awaited'
  /** Safe unless an unknown min.insync.replicas is too high. */
  | 'conditional'
  /** Nothing gets worse, but a partition without a leader or below min.insync.replicas lacks this broker. */
  | 'needed'
  /** Nothing rules it out, but the evidence is in doubt. */
  | 'unknown'
  | 'safe'
  | 'outOfSync';

/** An output, with a row that tells it from the others. */
export interface Rival extends OutputSource {
  readonly difference: string;
}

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
  /** What prevents a yes. */
  readonly doubts: readonly string[];
  /** How to settle the doubts. */
  readonly remedy: string;
  /** The outputs that disagree, of which any may be the newest. */
  readonly rivals: readonly Rival[];
  /** How to prove min.insync.replicas, if the input does not. */
  readonly minIsrAdvice: readonly string[];
  readonly caveats: readonly string[];
}

/** The partitions that a broker's restart would affect. */
class Impact {
  readonly offline = new Tally();
  readonly blocksWrites = new Tally();
  readonly awaited = new Tally();
  readonly leaderless = new Tally();
  readonly needed = new Tally();
  isInSync = false;
  /** The smallest ISR that would remain among the partitions whose minimum is not certain. */
  smallest = Infinity;
}

const TONES: Record<Verdict, Tone> = {
  offline: 'bad',
  blocksWrites: 'bad',
  awaited: 'warning',
  conditional: 'warning',
  needed: 'warning',
  unknown: 'warning',
  safe: 'good',
  outOfSync: 'neutral',
};

/** What keeps the input from proving the present state, and how to settle it. */
export function openQuestions(cluster: Cluster): string[] {
  const advice = adviceOn(cluster);
  if (advice === null) return requestForOutput(cluster);
  const { doubts, remedy, minIsrAdvice } = advice;
  return [...doubts, ...(doubts.length > 0 ? [remedy] : []), ...minIsrAdvice];
}

/** For an input without describe or kcat output. Each is a paragraph. */
export function requestForOutput(cluster: Cluster): string[] {
  return [t().needsOutput(describeTopics(cluster.release)), ...aboutOlderTopics(cluster)];
}

function aboutOlderTopics({ mayBeOld }: Cluster): string[] {
  return mayBeOld ? [t().olderTopics(SINCE.topicsWithBroker)] : [];
}

function requestForMinIsr({ release, mayBeOld }: Cluster): string {
  return paragraph([
    t().findMinIsr(describeTopicConfigs(release)),
    ...(has(release, 'topicConfigsWithBroker') ? [] : [t().addBrokerSettings]),
    ...(mayBeOld
      ? [t().olderConfigs(SINCE.topicConfigsWithBroker, describeTopicConfigs(SINCE.configs))]
      : []),
  ]);
}

/** The brokers with an unconditional yes, ascending. */
export function safeToRestart(advice: RestartAdvice | null): Brokers {
  return (advice?.rows ?? [])
    .flatMap(({ verdict, brokers }) =>
      verdict === 'safe' || verdict === 'outOfSync' ? brokers : [],
    )
    .sort((one, other) => one - other);
}

/** Null without describe or kcat output, because a log does not say that its last state still holds. */
export function adviceOn(cluster: Cluster): RestartAdvice | null {
  const { partitions, oldestOutput, contested, rivalRows } = cluster.layout;
  if (oldestOutput === null) return null;
  const impacts = new Map<number, Impact>();
  const impactOn = (broker: number): Impact => {
    const impact = impacts.get(broker) ?? new Impact();
    impacts.set(broker, impact);
    return impact;
  };
  const unconfirmed = new Tally();
  let lacksMinIsr = false;
  let judged = 0;
  let assumed: number | null = null;
  for (const partition of partitions) {
    const states = [partition, ...partition.others].filter(isJudgeable);
    const { minIsr } = partition;
    const note = (tally: Tally): void => {
      tally.add(partition);
    };
    const isOfTopic = minIsr?.source === 'topic' || minIsr?.source === 'enforced';
    if (isOfTopic && !minIsr.certain) note(unconfirmed);
    lacksMinIsr ||= minIsr?.certain !== true && partition.replicas?.length !== 1;
    if (states.length > 0) judged += 1;
    for (const state of states) {
      const { leader, replicas, missing } = state;
      const isr = state.isr ?? [];
      for (const broker of replicas ?? []) impactOn(broker);
      if (leader === NO_LEADER) {
        for (const broker of awaitedBy(state)) note(impactOn(broker).awaited);
        for (const broker of replicas ?? []) note(impactOn(broker).leaderless);
        continue;
      }
      if (state.isBelowMinIsr) {
        for (const broker of missing) note(impactOn(broker).needed);
      } else if (minIsr?.certain !== true) {
        for (const impact of missing.map(impactOn))
          impact.smallest = Math.min(impact.smallest, Math.max(1, isr.length));
      }
      const remaining = isr.length - 1;
      for (const impact of isr.map(impactOn)) {
        impact.isInSync = true;
        if (remaining === 0) note(impact.offline);
        else if (minIsr !== null && remaining < minIsr.value) {
          note(impact.blocksWrites);
          if (!minIsr.certain && !isOfTopic) assumed = minIsr.value;
        } else if (minIsr?.certain !== true) impact.smallest = Math.min(impact.smallest, remaining);
      }
    }
  }

  const verdicts = [...impacts]
    .sort(([one], [other]) => one - other)
    .map(([broker, impact]) => ({ broker, ...verdictOf(impact, cluster.isInDoubt, oldestOutput) }));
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
  const doubts = [...restartDoubts(cluster), ...sayOf(contested, logDoubts().rivals)];
  const hasLaterLogs = cluster.evidence.doubts.some(({ kind }) => kind === 'laterLogs');
  const unsettled = unconfirmed.say(t().minIsrUnconfirmed);
  const caveats = [
    t().restartScope(number(judged), judged),
    ...(assumed === null ? [] : [t().restartAssumes(assumed)]),
  ];
  return {
    rows,
    doubts,
    remedy: paragraph([
      logDoubts().remedy(describeTopics(cluster.release)),
      ...aboutOlderTopics(cluster),
      ...(hasLaterLogs ? [logDoubts().printDate] : []),
    ]),
    rivals: rivalRows.map((row) => ({
      ...row.source,
      difference: t().rivalRow(partitionName(row), inShort(row), row.replicas?.join(', ') ?? ''),
    })),
    minIsrAdvice: unsettled.length === 0 && lacksMinIsr ? [requestForMinIsr(cluster)] : unsettled,
    caveats,
  };
}

function verdictOf(
  impact: Impact,
  isInDoubt: boolean,
  oldest: Layout['oldestOutput'],
): { verdict: Verdict; answer: string; reason: string } {
  for (const verdict of ['offline', 'blocksWrites', 'awaited'] as const) {
    const [reason] = impact[verdict].say(t()[`${verdict}Reason`]);
    if (reason !== undefined)
      return { verdict, answer: verdict === 'awaited' ? t().answerStartIt : t().answerNo, reason };
  }
  const { smallest, isInSync } = impact;
  const more = [
    ...impact.leaderless.say(t().leaderlessReason),
    ...impact.needed.say(t().alsoNeeded),
  ];
  if (smallest !== Infinity) {
    return {
      verdict: 'conditional',
      answer: isInDoubt ? t().answerUnknown : t().answerIf(smallest),
      reason: paragraph([
        ...(isInDoubt
          ? [t().unknownReason, t().alsoNeedsMinimum(smallest)]
          : [t().conditionalReason(smallest)]),
        ...more,
      ]),
    };
  }
  const needs = [
    ...impact.leaderless.say(t().leaderlessReason),
    ...impact.needed.say(t().neededReason),
  ];
  if (needs.length > 0) {
    return {
      verdict: 'needed',
      answer: t().answerIfNecessary,
      reason: paragraph(isInDoubt ? [t().unknownReason, ...more] : needs),
    };
  }
  if (isInDoubt)
    return { verdict: 'unknown', answer: t().answerUnknown, reason: t().unknownReason };
  const answer = yesAsOf(oldest);
  return isInSync
    ? { verdict: 'safe', answer, reason: t().safeReason }
    : { verdict: 'outOfSync', answer, reason: t().outOfSyncReason };
}

function yesAsOf(output: Layout['oldestOutput']): string {
  const time = outputTime(output);
  return time === null ? t().answerYes : t().answerYesAsOf(time);
}

/** When an output was taken, to the minute. Null if no time was printed for it. */
export function outputTime(output: Layout['oldestOutput']): string | null {
  if (output === null || output.takenAt === null) return null;
  const { date, clock } = timeParts(output.takenAt);
  return `${date} ${clock.slice(0, 5)}${output.isUtc ? ' UTC' : ''}`;
}
