import { METADATA_PARTITION } from '../forms/patterns';
import { messageIn, type MessageName } from '../known-messages/match';
import { LIMITS } from '../limits';
import { detach } from '../text/detach';
import { lastTimeIn } from '../text/time';
import { shortened } from './quotes';

const PARTITIONS_KEPT = 3;
const TIMES_KEPT = 100;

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
  /** The first few that they name, as `topic-0`. */
  readonly partitions: string[];
  /** The same for guesses, which count only if the rest of the input has such a partition. */
  readonly guesses: string[];
  /** For the first partitions that are no guess, the time of their last dated line. */
  readonly lastTimes: Map<string, number | null>;
}

/** A line that names a partition. An undated one may be the latest, and has an infinite time. */
interface Mention {
  readonly partition: string;
  readonly time: number;
  readonly position: { readonly file: string; readonly line: number };
}

/** The known messages of an input, in the order in which they first appear. */
export class KnownLineLog {
  /** By topic, the latest line that may show it to exist. */
  readonly lastOfTopic = new Map<string, Mention>();
  private readonly byName = new Map<MessageName, KnownLines>();
  private lookups = 0;

  /** Any line there may have been pasted to ask about it. Further down, only warnings and errors are looked up. */
  get isNearTop(): boolean {
    return this.lookups < LIMITS.pastedLines;
  }

  beginFile(): void {
    this.lookups = 0;
  }

  /** Returns whether the line has a known message. */
  add(text: string, file: string, line: number): boolean {
    this.lookups++;
    const match = messageIn(text.slice(0, LIMITS.messageCharacters));
    if (match === null) return false;
    const { name, partition, isGuess } = match;
    const lines: KnownLines = this.byName.get(name) ?? {
      name,
      first: { file, line, text: detach(shortened(text)) },
      count: 0,
      partitions: [],
      guesses: [],
      lastTimes: new Map(),
    };
    this.byName.set(name, lines);
    lines.count++;
    if (partition === null) return true;
    const names = isGuess ? lines.guesses : lines.partitions;
    const kept = detach(partition);
    if (names.length < PARTITIONS_KEPT && !names.includes(kept)) names.push(kept);
    if (isGuess) return true;
    const time = lastTimeIn(text);
    noteTime(lines, kept, time);
    if (!OF_UNKNOWN_TOPIC.test(name) && kept !== METADATA_PARTITION)
      this.addMention({ partition: kept, time: time ?? Infinity, position: { file, line } });
    return true;
  }

  all(): KnownLines[] {
    return [...this.byName.values()];
  }

  private addMention(mention: Mention): void {
    const topic = mention.partition.slice(0, mention.partition.lastIndexOf('-'));
    const last = this.lastOfTopic.get(topic);
    if (last === undefined ? this.lastOfTopic.size < LIMITS.partitions : mention.time > last.time)
      this.lastOfTopic.set(topic, mention);
  }
}

function noteTime({ lastTimes }: KnownLines, partition: string, time: number | null): void {
  if (lastTimes.size >= TIMES_KEPT && !lastTimes.has(partition)) return;
  const last = lastTimes.get(partition) ?? null;
  lastTimes.set(partition, (time ?? 0) > (last ?? 0) ? time : last);
}
