import type { Highlight } from '#core/subject';
import { partitionNamedBy } from '#lessons/partitions';
import {
  PARTITION_COUNTS,
  type Expectation,
  type Milestone,
  type Probe,
  type Scenario,
} from '#lessons/scenario';
import {
  hasNewerCondition,
  namesConnectionOrder,
  needsVersion6,
  runVersionOf,
  type Version,
} from './format-version';

const NEWER_KINDS: readonly (Probe | Milestone)['of'][] = [
  ...PARTITION_COUNTS,
  'leaderCount',
  'recordPartition',
  'shutDown',
];

const NEWER_FACTS: readonly (keyof Expectation)[] = [
  'partitions',
  'counts',
  'leaderCounts',
  'readReplicas',
  'replicas',
  'throttled',
];

const NEWER_HIGHLIGHTS: readonly Highlight[] = ['replicaList', 'logDirs', 'throttle'];

/** The oldest version of a lesson file that can hold this lesson. */
export function lessonVersionOf(lesson: Scenario): Version {
  const { config, steps, afterEnd = [], tryIt } = lesson;
  const commands = steps.map(({ command }) => command);
  const allCommands = [...commands, ...afterEnd, ...(tryIt?.commands ?? [])];
  if ([config, tryIt?.config].some(needsVersion6)) return 6;
  if (hasFeedback(lesson) || allCommands.some(hasNewerCondition)) return 5;
  if ([config, tryIt?.config].some(namesConnectionOrder)) return 4;
  if (tryIt !== undefined || usesEndingFields(lesson)) return 3;
  const version = runVersionOf(config, commands);
  return version === 1 && usesClusterFields(lesson) ? 2 : version;
}

function hasFeedback({ steps, unplaced = [] }: Scenario): boolean {
  return [...steps, ...unplaced]
    .flatMap(({ question }) => question?.choices ?? [])
    .some(({ feedback }) => feedback !== undefined);
}

/** Whether a lesson ends in a way that lesson files have only since version 3. */
function usesEndingFields({ afterEnd, conclusion }: Scenario): boolean {
  if (afterEnd !== undefined) return true;
  if (conclusion === undefined) return false;
  return conclusion.challenge === undefined || conclusion.challenge.solution !== undefined;
}

/** Whether a subject, a question, a check or the challenge uses something that lesson files have only since version 2. */
function usesClusterFields({ start, steps, unplaced = [], checks, conclusion }: Scenario): boolean {
  const { goal = [], avoid } = conclusion?.challenge ?? {};
  const probes = [...steps, ...unplaced].flatMap(({ question }) => question?.about ?? []);
  const expectations: readonly Expectation[] = [
    ...checks.map(({ expect }) => expect),
    ...goal.flatMap((milestone) => (milestone.of === 'state' ? milestone.expect : [])),
  ];
  const lessonSteps = [start, ...[...steps, ...unplaced].flatMap(({ beat }) => beat ?? [])];
  return (
    avoid !== undefined ||
    lessonSteps.some(({ subject }) =>
      subject?.topics?.some((highlight) => NEWER_HIGHLIGHTS.includes(highlight)),
    ) ||
    [...probes, ...goal].some(
      (part) => NEWER_KINDS.includes(part.of) || partitionNamedBy(part) !== undefined,
    ) ||
    expectations.some((expect) => NEWER_FACTS.some((field) => expect[field] !== undefined))
  );
}
