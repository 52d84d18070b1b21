/** The lines that Kafka 4.4 logs when brokers of a cluster of any size leave and return. */
import { timeParts } from '../explain/time';
import { placedTopics, topicText, type ClusterShape } from './cluster-text';

/** 2025-03-04 10:00 UTC. */
const START_MS = 1_741_082_400_000;

interface Partition {
  readonly topic: string;
  readonly name: string;
  readonly replicas: readonly number[];
  isr: readonly number[];
  leader: number | null;
  leaderEpoch: number;
  partitionEpoch: number;
}

type Filter = (partition: Readonly<Partition>) => boolean;

/** Times are seconds after 10:00. Every topic has min.insync.replicas=2. */
export class IncidentText {
  private readonly lines: string[] = [];
  private readonly topics: Partition[][];

  constructor(shape: ClusterShape, nameOf = (index: number) => `topic-${index}`) {
    this.topics = Array.from(placedTopics(shape), (lists, index) =>
      lists.map((replicas, number) => ({
        topic: nameOf(index),
        name: `${nameOf(index)}-${number}`,
        replicas,
        isr: replicas,
        leader: replicas[0] ?? null,
        leaderEpoch: 0,
        partitionEpoch: 0,
      })),
    );
  }

  get partitions(): readonly Readonly<Partition>[] {
    return this.topics.flat();
  }

  get log(): string {
    return `${this.lines.join('\n')}\n`;
  }

  /** The present state, under the time at which it is printed. */
  describe(second: number): string {
    const topics = this.topics.map((rows) => topicText(rows[0]?.topic ?? '', 2, rows));
    return `${stamp(second).slice(0, 19)}\n${topics.join('')}`;
  }

  /** Every leader logs its state. */
  begin(second: number): this {
    for (const partition of this.topics.flat()) this.logLeader(second, partition, null);
    return this;
  }

  fence(second: number, broker: number): this {
    this.logController(
      second,
      `Fencing broker ${broker} at epoch 9 because its session has timed out.`,
    );
    return this.remove(second, broker);
  }

  shutDown(second: number, broker: number): this {
    this.logController(
      second,
      `Unfenced broker ${broker} has requested and been granted a controlled shutdown.`,
    );
    return this.remove(second, broker);
  }

  start(second: number, broker: number): this {
    this.logController(second, `Registering a new incarnation of broker ${broker}. Generated 0.`);
    this.logController(
      second + 2,
      `The request from broker ${broker} to unfence has been granted.`,
    );
    return this;
  }

  /** The broker joins the ISRs that lack it, one after another. */
  rejoin([from, to]: readonly [number, number], broker: number, only: Filter = () => true): this {
    const lacking = this.topics
      .flat()
      .filter((each) => each.replicas.includes(broker) && !each.isr.includes(broker) && only(each));
    for (const [index, partition] of lacking.entries())
      this.update(from + ((to - from) * index) / lacking.length, partition, [
        ...partition.isr,
        broker,
      ]);
    return this;
  }

  /** Leaders remove the broker where it follows. */
  lag(second: number, broker: number, only: Filter = () => true): this {
    for (const partition of this.topics.flat()) {
      const { name, leader, isr } = partition;
      if (leader === broker || !isr.includes(broker) || !only(partition)) continue;
      const rest = isr.filter((other) => other !== broker);
      this.write(
        second,
        `[Partition ${name} broker=${leader}] Shrinking ISR from ${isr.join()} to ${rest.join()}. Leader: (highWatermark: 5, endOffset: 9). Out of sync replicas: (brokerId: ${broker}, endOffset: 5).`,
      );
      this.update(second + 0.01, partition, rest);
    }
    return this;
  }

  electPreferred(second: number): this {
    for (const partition of this.topics.flat()) {
      const {
        leader,
        isr,
        replicas: [preferred = -1],
      } = partition;
      if (leader !== preferred && isr.includes(preferred)) this.elect(second, partition, preferred);
    }
    return this;
  }

  private remove(second: number, broker: number): this {
    for (const partition of this.topics.flat()) {
      if (!partition.isr.includes(broker)) continue;
      const { name, replicas, leader, leaderEpoch } = partition;
      const isr = (partition.isr = partition.isr.filter((other) => other !== broker));
      if (leader === broker) {
        this.elect(second + 0.2, partition, replicas.find((other) => isr.includes(other)) ?? null);
        continue;
      }
      partition.partitionEpoch += 1;
      this.write(
        second + 0.2,
        `[Broker id=${leader}] Skipped the become-leader state change for ${name} with topic id Some(id), partition registration PartitionRegistration(replicas=[${replicas.join(', ')}], isr=[${isr.join(', ')}], removingReplicas=[], addingReplicas=[], elr=[], lastKnownElr=[], leader=${leader}, leaderRecoveryState=RECOVERED, leaderEpoch=${leaderEpoch}, partitionEpoch=${partition.partitionEpoch}) and isNew=false since it is already the leader with leader epoch ${leaderEpoch}. Current high watermark 5, ISR [${isr.join()}], adding replicas [] and removing replicas [].`,
      );
    }
    return this;
  }

  private elect(second: number, partition: Partition, leader: number | null): void {
    const previous = partition.leader;
    partition.leader = leader;
    partition.leaderEpoch += 1;
    partition.partitionEpoch += 1;
    this.logLeader(second, partition, previous);
  }

  private update(second: number, partition: Partition, isr: readonly number[]): void {
    partition.isr = isr;
    partition.partitionEpoch += 1;
    this.write(
      second,
      `[Partition ${partition.name} broker=${partition.leader}] ISR updated to ${isr.join()}  and version updated to ${partition.partitionEpoch}`,
    );
  }

  private logLeader(second: number, partition: Partition, previous: number | null): void {
    const { name, leader, leaderEpoch, partitionEpoch, isr, replicas } = partition;
    const before = `Previous leader ${previous === null ? 'None' : `Some(${previous})`} and previous leader epoch was ${leaderEpoch - 1}.`;
    this.write(
      second,
      leader === null
        ? `[Broker id=${replicas[0]}] Follower ${name} starts at leader epoch ${leaderEpoch} from offset 5 with partition epoch ${partitionEpoch} and high watermark 5. Current leader is -1. ${before}`
        : `[Broker id=${leader}] Leader ${name} with topic id Some(id) starts at leader epoch ${leaderEpoch} from offset 5 with partition epoch ${partitionEpoch}, high watermark 5, ISR [${isr.join()}], adding replicas [] and removing replicas [] . ${before}`,
    );
  }

  private logController(second: number, message: string): void {
    this.write(second, `[QuorumController id=1000] ${message}`);
  }

  private write(second: number, message: string): void {
    this.lines.push(`[${stamp(second).replace('.', ',')}] INFO ${message} (kafka.Logger)`);
  }
}

function stamp(second: number): string {
  const { date, clock } = timeParts(START_MS + second * 1000);
  return `${date} ${clock}`;
}
