// Plain-language explanations of evidence, in the chosen language. They never claim more than the lines prove.
//
//   explainPartition(partition, evidence)   a summary, and every event with its lines
//   rankPartitions(evidence)                in overview.ts
//   adviceOn(cluster)                       in restart.ts
//   storyOf(cluster, history)               in ../cluster/story, for the whole cluster
import type { ClusterEvidence, PartitionEvidence } from '../evidence';
import { explainEvents } from './events';
import type { ExplainedEvent, Finding } from './explanation';
import { incarnationsOf } from './incarnations';
import { statesWithMinIsrMarks } from './partition';
import { summarize } from './summary';

export interface ExplainedPartition {
  readonly summary: readonly Finding[];
  readonly events: readonly ExplainedEvent[];
}

export function explainPartition(
  partition: PartitionEvidence,
  cluster: ClusterEvidence,
): ExplainedPartition {
  const states = incarnationsOf(partition).flatMap((each) => statesWithMinIsrMarks(each.partition));
  const marked = { ...partition, states };
  const events = explainEvents(marked, cluster);
  return { summary: summarize(marked, events), events };
}
