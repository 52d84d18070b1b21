import type { Findings } from '../store/findings';
import { assignmentChanges } from './assignment-changes';
import { brokerLines } from './brokers';
import { describeOutput } from './describe';
import { dynamicSettings } from './dynamic-settings';
import { electionLines } from './elections';
import { fetcherLines } from './fetchers';
import { isrLines } from './isr';
import { kcatList } from './kcat-list';
import { leadershipLines } from './leadership';
import type { Line } from './line';
import type { Family, LineReader } from './family';
import { logDirectories } from './log-directories';
import { toolJson } from './log-dirs-json';
import { metadataDump } from './metadata-dump';
import { nodeLines } from './nodes';
import { notEnoughReplicas } from './not-enough-replicas';
import { partitionTable } from './partition-table';
import { replicaFiles } from './replica-files';
import { replicaPaths } from './replica-paths';
import { staticSettings } from './static-settings';
import { strimziOperator } from './strimzi';
import { symptomLines } from './symptoms';
import { topicDeletions } from './topic-deletions';
import { truncationLines } from './truncation';
import { wholeStateLines } from './whole-states';

const FAMILIES: readonly Family[] = [
  describeOutput,
  kcatList,
  toolJson,
  partitionTable,
  isrLines,
  notEnoughReplicas,
  leadershipLines,
  wholeStateLines,
  electionLines,
  assignmentChanges,
  topicDeletions,
  brokerLines,
  symptomLines,
  fetcherLines,
  nodeLines,
  logDirectories,
  replicaPaths,
  strimziOperator,
  truncationLines,
  metadataDump,
  replicaFiles,
  staticSettings,
  dynamicSettings,
];

export function readersOf(findings: Findings, line: Line, name: string): [string, LineReader][] {
  return FAMILIES.flatMap((family) => Object.entries(family(findings, line, name)));
}
