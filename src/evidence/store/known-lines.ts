import type { Bounds } from '../history/bounds';
import { messageIn, type MessageName } from '../known-messages/match';
import { LIMITS } from '../limits';
import { detach } from '../text/detach';
import { lastTimeIn } from '../text/time';
import { shortened } from './quotes';

const PARTITIONS_KEPT = 100;
const EXAMINED_CHARACTERS = 2000;

/** These name a partition that may not exist. */
const OF_UNKNOWN_TOPIC = /^UNKNOWN_TOPIC|^TOPIC_NOT_PRESENT/;

const ALARM = /WARN|ERROR|FATAL|Exception/g;

/** The position of the next warning or error, or infinity. */
export function nextAlarm(text: string, from: number): number {
  ALARM.lastIndex = from;
  return ALARM.exec(text)?.index ?? Infinity;
}

/** The lines that have one known message. */
export interface KnownLines {
  readonly name: MessageName;
  readonly first: { readonly file: string; readonly line: number; readonly text: string };
  /** Of those that were looked up. */
  count: number;
  /** The first that they name, as `topic-0`, each with the period of its dated lines. */
  readonly partitions: Map<string, Bounds | null>;
}

/** The known messages of an input, in the order in which they first appear. */
export class KnownLineLog {
  /** For each topic that the lines show to have existed, one of its partitions. */
  readonly partitionByTopic = new Map<string, string>();
  private readonly byName = new Map<MessageName, KnownLines>();
  private lookups = 0;

  /** Any line there may have been pasted to ask about it. Further down, only warnings and errors are looked up. */
  get isNearTop(): boolean {
    return this.lookups < LIMITS.pastedLines;
  }

  get hasRoom(): boolean {
    return this.lookups < LIMITS.messageLookups;
  }

  beginFile(): void {
    this.lookups = 0;
  }

  /** Returns whether the line has a known message. */
  add(text: string, file: string, line: number): boolean {
    if (!this.hasRoom) return false;
    this.lookups++;
    const match = messageIn(text.slice(0, EXAMINED_CHARACTERS));
    if (match === null) return false;
    const { name, partition } = match;
    const lines: KnownLines = this.byName.get(name) ?? {
      name,
      first: { file, line, text: detach(shortened(text)) },
      count: 0,
      partitions: new Map(),
    };
    this.byName.set(name, lines);
    lines.count++;
    if (partition !== null) this.addPartition(lines, detach(partition), text);
    return true;
  }

  all(): KnownLines[] {
    return [...this.byName.values()];
  }

  private addPartition({ name, partitions }: KnownLines, partition: string, text: string): void {
    if (!OF_UNKNOWN_TOPIC.test(name) && this.partitionByTopic.size < LIMITS.partitions)
      this.partitionByTopic.set(partition.slice(0, partition.lastIndexOf('-')), partition);
    if (partitions.size >= PARTITIONS_KEPT && !partitions.has(partition)) return;
    const [period = null, time] = [partitions.get(partition), lastTimeIn(text)];
    partitions.set(
      partition,
      time === null
        ? period
        : {
            earliest: Math.min(time, period?.earliest ?? time),
            latest: Math.max(time, period?.latest ?? time),
          },
    );
  }
}
