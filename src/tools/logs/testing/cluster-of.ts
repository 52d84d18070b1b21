import * as fc from 'fast-check';
import { Cluster } from '../cluster/cluster';
import { surveyOf } from '../cluster/survey';
import type { Evidence } from '../evidence';
import { adviceOn } from '../explain/restart';
import { readEvidence } from '../read-evidence';
import { topicText } from './cluster-text';

/** The cluster that some files show. */
export function clusterOf(...texts: string[]): Cluster {
  return clusterIn(readEvidence(texts.map((text, index) => ({ name: `${index}`, text }))));
}

export function adviseRestart(evidence: Evidence) {
  return adviceOn(clusterIn(evidence));
}

function clusterIn(evidence: Evidence): Cluster {
  const partitions = [...evidence.partitions, ...evidence.statelessPartitions];
  return new Cluster(surveyOf(partitions, evidence).layout, evidence);
}

const replicas = fc.shuffledSubarray([1, 2, 3, 4, 5, 6, 7], { minLength: 1, maxLength: 4 });
/** How many replicas are out of the ISR, and where they begin in the list. */
const outage = fc.record({ count: fc.constantFrom(0, 0, 0, 0, 0, 1, 1, 2), first: fc.nat(3) });
const topic = fc.record({
  minIsr: fc.constantFrom(1, 1, 1, 2, 2, 2, 2, 2, 3, null),
  replicas,
  outages: fc.tuple(outage, outage),
});

/** One or two complete outputs for a few partitions. No time orders them, and their ISRs may differ. */
export const anyOutputs = fc
  .tuple(fc.array(topic, { minLength: 1, maxLength: 4 }), fc.integer({ min: 1, max: 2 }))
  .map(([topics, length]) =>
    Array.from({ length }, (_, output) =>
      topics
        .map(({ minIsr, replicas: ids, outages }, index) => {
          const { count, first } = outages[output] ?? outages[0];
          const isr = ids.filter((_id, position) => (position + first) % ids.length >= count);
          return topicText(`t${index}`, minIsr, [{ replicas: ids, isr }]);
        })
        .join(''),
    ),
  );
