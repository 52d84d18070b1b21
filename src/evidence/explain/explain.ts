// Plain-language explanations of evidence, in the chosen language. They never claim more than the lines prove.
//
//   explainPartition(partition, evidence)   a summary, and every event with its lines
//   rankPartitions(evidence)                in overview.ts, with summarizeCluster
//   adviseRestart(evidence.partitions)      in restart.ts
import type { ClusterEvidence, PartitionEvidence } from '../evidence';
import { explainEvents } from './events';
import type { ExplainedEvent, Finding } from './explanation';
import { summarize } from './summary';

export interface ExplainedPartition {
  readonly summary: readonly Finding[];
  readonly events: readonly ExplainedEvent[];
}

export function explainPartition(
  partition: PartitionEvidence,
  cluster: ClusterEvidence,
): ExplainedPartition {
  const events = explainEvents(partition, cluster);
  return { summary: summarize(partition, events), events };
}
