import { Cluster } from '../cluster/cluster';
import { restartPlan } from '../cluster/restart-plan';
import { storyOf } from '../cluster/story/story';
import { surveyOf } from '../cluster/survey';
import { whatIf } from '../cluster/what-if';
import type { Brokers } from '../evidence';
import { readStreams, type StreamInput } from '../read-streams';

/** Elapsed milliseconds. */
export type ClusterTimes = Readonly<Record<'reading' | 'broker' | 'zone' | 'plan', number>>;

/** Reads as the command line does, and then asks each question once, so that no answer gains from a repetition. */
export async function timeCluster(
  inputs: readonly StreamInput[],
  zone: Brokers,
): Promise<ClusterTimes> {
  const start = performance.now();
  const source = await readStreams(inputs);
  const { layout, history } = surveyOf(source.wholePartitions(), source.cluster());
  const cluster = new Cluster(layout, source.cluster());
  storyOf(cluster, history);
  const reading = performance.now() - start;
  // A doubt would block every broker, and the plan would need no search.
  if (cluster.isInDoubt) throw new Error('The benchmark’s input raises a doubt.');
  return {
    reading,
    broker: timeOf(() => whatIf(cluster, zone.slice(0, 1))),
    zone: timeOf(() => whatIf(cluster, zone)),
    plan: timeOf(() => restartPlan(cluster, cluster.zones)),
  };
}

function timeOf(work: () => unknown): number {
  const start = performance.now();
  work();
  return performance.now() - start;
}
