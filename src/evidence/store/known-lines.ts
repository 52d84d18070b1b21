import { METADATA_PARTITION } from '../evidence';
import type { Bounds } from '../history/bounds';
import { messageIn, type MessageName } from '../known-messages/match';
import { LIMITS } from '../limits';
import { detach } from '../text/detach';
import { lastTimeIn } from '../text/time';
import { shortened } from './quotes';

const PARTITIONS_KEPT = 100;
const EXAMINED_CHARACTERS = 2000;

/** The errors that a client gets for a partition that exists. */
const OF_EXISTING_PARTITION: ReadonlySet<MessageName> = new Set([
  'NOT_ENOUGH_REPLICAS',
  'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
  'NOT_LEADER_OR_FOLLOWER',
  'LEADER_NOT_AVAILABLE',
  'REQUEST_TIMED_OUT',
  'EXPIRING_RECORDS',
  'NETWORK_EXCEPTION',
  'KAFKA_STORAGE_ERROR',
  'OUT_OF_ORDER_SEQUENCE_NUMBER',
  'OFFSET_OUT_OF_RANGE',
  'TRUNCATION_DETECTED',
] as const);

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
  /** The first partitions that they name, as `topic-0`, each with the period of its dated lines. */
  readonly partitions: Map<string, Bounds | null>;
}

/** The known messages of an input, in the order in which they first appear. */
export class KnownLineLog {
  /** By topic, the latest error that shows it to exist. An undated one may be the latest, and has an infinite time. */
  readonly lastErrors = new Map<string, { readonly partition: string; readonly time: number }>();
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
    if (partition === null) return true;
    const [kept, time] = [detach(partition), lastTimeIn(text)];
    addPartition(lines, kept, time);
    if (OF_EXISTING_PARTITION.has(name) && kept !== METADATA_PARTITION)
      this.addError(kept, time ?? Infinity);
    return true;
  }

  all(): KnownLines[] {
    return [...this.byName.values()];
  }

  private addError(partition: string, time: number): void {
    const topic = partition.slice(0, partition.lastIndexOf('-'));
    const last = this.lastErrors.get(topic);
    if (last === undefined ? this.lastErrors.size < LIMITS.partitions : time > last.time)
      this.lastErrors.set(topic, { partition, time });
  }
}

function addPartition({ partitions }: KnownLines, partition: string, time: number | null): void {
  if (partitions.size >= PARTITIONS_KEPT && !partitions.has(partition)) return;
  const period = partitions.get(partition) ?? null;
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
