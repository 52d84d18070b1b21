import fc from 'fast-check';
import { Cluster } from '../cluster/cluster';
import { layoutOf } from '../cluster/layout';
import { readEvidence } from '../read-evidence';
import { topicText } from './cluster-text';

/** The cluster that some files show. */
export function clusterOf(...texts: string[]): Cluster {
  const evidence = readEvidence(texts.map((text, index) => ({ name: `${index}`, text })));
  return new Cluster(layoutOf([...evidence.partitions, ...evidence.statelessPartitions]), evidence);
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
