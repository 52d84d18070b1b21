import type { Highlight } from '#core/subject';
import { partitionNamedBy } from './partitions';
import {
  PARTITION_COUNTS,
  type Expectation,
  type Milestone,
  type Probe,
  type Scenario,
} from './scenario';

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

/** Whether a subject, a question, a check or the challenge uses something that lesson files have only since version 2. */
export function usesClusterFields({
  start,
  steps,
  unplaced = [],
  checks,
  conclusion,
}: Scenario): boolean {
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
