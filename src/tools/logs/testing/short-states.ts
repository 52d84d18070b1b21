import type { PartitionEvidence } from '../evidence';
import { readEvidence } from '../read-evidence';

/** A state as `leader/epoch/isr`, with `?` for unknown, such as `1/?/1,2`. */
export function shortStates({ states }: PartitionEvidence) {
  return states
    .map(
      ({ leader, leaderEpoch, isr }) =>
        `${leader ?? '?'}/${leaderEpoch ?? '?'}/${isr?.join() ?? '?'}`,
    )
    .join(' ');
}

/** What the lines prove, such as `t-0: 1/?/1,2 1/?/1`. */
export function statesIn(...lines: string[]) {
  return readEvidence(lines.join('\n'))
    .partitions.map((each) => `${each.topic}-${each.partition}: ${shortStates(each)}`)
    .join('; ');
}

/** The facts of all partitions. */
export function factsIn(...lines: string[]) {
  const { partitions, statelessPartitions } = readEvidence(lines.join('\n'));
  return [...partitions, ...statelessPartitions].flatMap(({ facts }) => facts);
}

export const on = (broker: number, message: string) =>
  `[Partition t-0 broker=${broker}] ${message}`;

export const updated = (broker: number, isr: string, version: number) =>
  on(broker, `ISR updated to ${isr}  and version updated to ${version}`);

export const shrinking = (broker: number, from: string, to: string) =>
  on(
    broker,
    `Shrinking ISR from ${from} to ${to}. Leader: (highWatermark: 5, endOffset: 9). Out of sync replicas: (brokerId: 3, endOffset: 5).`,
  );

export const leads = (broker: number, epoch: number, version: number, isr: string) =>
  `[Broker id=${broker}] Leader t-0 with topic id Some(a-_b) starts at leader epoch ${epoch} from offset 90 with partition epoch ${version}, high watermark 88, ISR [${isr}], adding replicas [] and removing replicas [] . Previous leader Some(7) and previous leader epoch was 1.`;

export const row = (leader: number | string, isr: string) =>
  `\tTopic: t\tPartition: 0\tLeader: ${leader}\tReplicas: 1,2,3\tIsr: ${isr}`;

/** A line in Kafka's default layout, at a second of 10:15. */
export const at = (second: number, message: string) =>
  `[2025-03-04 10:15:${String(second).padStart(2, '0')},123] INFO ${message} (kafka.cluster.Partition)`;

export const record = (offset: number, type: string, data: object) =>
  `| offset: ${offset} CreateTime: ${1741083300000 + offset * 1000} keySize: -1 valueSize: 9 sequence: -1 headerKeys: [] payload: ${JSON.stringify({ type: `${type}_RECORD`, version: 0, data })}`;

/** A topic's complete describe output, with one partition that broker 1 leads. */
export const described = (isr: string, topic = 't') =>
  `Topic: ${topic}\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n\tTopic: ${topic}\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: ${isr}\n`;
