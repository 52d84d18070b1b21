import type { Findings } from '../store/findings';
import { brokerLines } from './brokers';
import { describeOutput } from './describe';
import { dynamicSettings } from './dynamic-settings';
import { electionLines } from './elections';
import { isrLines } from './isr';
import { kcatJson } from './kcat-json';
import { kcatList } from './kcat-list';
import { leadershipLines } from './leadership';
import type { Line } from './line';
import type { Family, LineReader } from './family';
import { metadataDump } from './metadata-dump';
import { notEnoughReplicas } from './not-enough-replicas';
import { replicaFiles } from './replica-files';
import { staticSettings } from './static-settings';
import { strimziOperator } from './strimzi';
import { truncationLines } from './truncation';
import { wholeStateLines } from './whole-states';

const FAMILIES: readonly Family[] = [
  describeOutput,
  kcatList,
  kcatJson,
  isrLines,
  notEnoughReplicas,
  leadershipLines,
  wholeStateLines,
  electionLines,
  brokerLines,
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
