import { Cluster, type Zones } from '../cluster/cluster';
import { storyOf } from '../cluster/story/story';
import { surveyOf } from '../cluster/survey';
import type { Evidence } from '../evidence';

/** The story of some evidence, with all its words as `text`. */
export function storyIn(evidence: Evidence, zones?: Zones) {
  const partitions = [...evidence.partitions, ...evidence.statelessPartitions];
  const { layout, history } = surveyOf(partitions, evidence);
  const cluster = new Cluster(layout, evidence);
  const story = storyOf(cluster, history, { zones: zones ?? cluster.zones });
  const items = [...story.episodes, ...story.findings];
  const sentences = [
    ...story.historyCaveats,
    ...story.caveats,
    ...items.flatMap(({ details }) => details),
  ];
  const text = [
    story.headline,
    ...story.harms,
    ...items.map(({ title }) => title),
    ...sentences,
  ].join('\n');
  return { ...story, cluster, history, sentences, text };
}
