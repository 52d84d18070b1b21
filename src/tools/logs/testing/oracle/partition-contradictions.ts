/** Compares each partition's history with its true states. In a total, one error can hide behind a count that is too low. */
import { defined } from '../../../../core/testing/defined';
import { addImpacts, type Impact } from '../../cluster/history/effects';
import { Faults } from '../../cluster/history/faults';
import type { Evidence } from '../../evidence';
import { partitionName } from '../../explain/partition';
import type { Bounds } from '../../history/bounds';
import { isOffline, lengthOf, periodsOf, type Change, type Condition } from '../../history/change';
import { PartitionHistory } from '../../history/changes';
import { sourcesOf } from '../../history/sources';
import {
  CONDITIONS,
  hasSecondFault,
  longestPeriods,
  statesDuring,
  type TruePartition,
  type Truth,
} from './truth';

const STATED = {
  offline: isOffline,
  blocked: ({ isBelowMinIsr }) => isBelowMinIsr,
  underReplicated: ({ isUnderReplicated }) => isUnderReplicated,
} satisfies Record<string, (condition: Condition) => boolean>;

export function partitionContradictions(
  evidence: Evidence,
  truth: Truth,
  toleranceMs: number,
): string[] {
  const sources = sourcesOf(evidence);
  const faults = new Faults(sources.outages.all);
  return evidence.partitions.flatMap((partition) => {
    const name = partitionName(partition);
    const real = defined(truth.partitions.find((each) => each.name === name));
    const { changes } = new PartitionHistory(partition, sources);
    const found = changes.flatMap((change) => {
      const { earliest = -Infinity, latest = Infinity } = change.time ?? {};
      const time = { earliest: earliest - toleranceMs, latest: latest + toleranceMs };
      const impacts: Impact[] = [];
      addImpacts(impacts, change, faults);
      return [
        ...falseConditions(change, real, time),
        ...impacts
          .filter((impact) => !isOnlyCondition(impact, truth))
          .flatMap((impact) => falseBlame(impact, real, time)),
      ].map((text) => `${text} (${change.source})`);
    });
    return [...found, ...falseLengths(changes, real, toleranceMs)].map((text) => `${name} ${text}`);
  });
}

function falseConditions({ after }: Change, real: TruePartition, time: Bounds): string[] {
  const states = statesDuring(real, time);
  return (['offline', 'blocked', 'underReplicated'] as const)
    .filter((name) => STATED[name](after) && !states.some((each) => CONDITIONS[name](each, real)))
    .map((name) => `was not ${name}`);
}

/**
 * An inference cannot know that an earlier fault has removed the broker already, or whether a broker that is back can lead.
 * The story gives only the condition, which `falseConditions` checks.
 */
function isOnlyCondition({ change, broker, effects }: Impact, truth: Truth): boolean {
  return (
    change?.source === 'inferred' && (hasSecondFault(truth, broker) || !effects.includes('offline'))
  );
}

/** A broker is to blame if the condition began with its removal from the ISR. */
function falseBlame(
  { effects, broker }: Impact,
  real: TruePartition,
  { latest }: Bounds,
): string[] {
  const states = statesDuring(real, { earliest: -Infinity, latest });
  const began = (holds: typeof CONDITIONS.blocked): boolean =>
    states.slice(1).some((after, at) => {
      const before = defined(states[at]);
      const hasLeft =
        before.isr.includes(broker) && (after.leader === null || !after.isr.includes(broker));
      return hasLeft && holds(after, real) && !holds(before, real);
    });
  return (['offline', 'belowMinIsr'] as const)
    .filter((name) => effects.includes(name) && !began(CONDITIONS[name]))
    .map((name) => `was not made ${name} by broker ${broker}`);
}

function falseLengths(changes: readonly Change[], real: TruePartition, toleranceMs: number) {
  return (['offline', 'blocked'] as const).flatMap((name) => {
    const [longest = 0] = longestPeriods({ partitions: [real] }, CONDITIONS[name]);
    return periodsOf(changes, STATED[name])
      .map(lengthOf)
      .filter(({ earliest }) => earliest > longest + toleranceMs)
      .map(({ earliest }) => `was ${name} for ${longest} ms, not ${earliest}`);
  });
}
