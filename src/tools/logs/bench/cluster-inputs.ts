import { clusterText, zonesOf, type ClusterShape } from '../testing/cluster-text';
import { IncidentText } from '../testing/incident-text';

export interface ClusterWorkload {
  readonly name: string;
  /** The text of each file. */
  readonly texts: readonly string[];
  /** The brokers of one zone. */
  readonly zone: readonly number[];
}

/** A cluster in three zones: healthy, and after broker 1 has crashed and returned. */
export function clusterWorkloads(brokers: number, partitions: number): ClusterWorkload[] {
  const shape: ClusterShape = { brokers, partitions, zones: 3 };
  const zones = zonesOf(shape);
  const zone = [...zones.keys()].filter((broker) => zones.get(broker) === zones.get(1));
  const crash = new IncidentText(shape)
    .begin(0)
    .fence(600, 1)
    .start(700, 1)
    .rejoin([705, 760], 1)
    .electPreferred(900);
  return [
    { name: 'Describe output', texts: [clusterText(shape)], zone },
    { name: 'With the logs of a crash', texts: [crash.log, crash.describe(1200)], zone },
  ];
}
