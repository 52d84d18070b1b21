import { messageIn, type MessageName } from '../known-messages/match';
import { LIMITS } from '../limits';
import { detach } from '../text/detach';
import { shortened } from './quotes';

const PARTITIONS_KEPT = 3;
const EXAMINED_CHARACTERS = 2000;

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
}

/** The known messages of an input, in the order in which they first appear. */
export class KnownLineLog {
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
    const lines = this.byName.get(name) ?? {
      name,
      first: { file, line, text: detach(shortened(text)) },
      count: 0,
      partitions: [],
    };
    this.byName.set(name, lines);
    lines.count++;
    const { partitions } = lines;
    if (
      partition !== null &&
      partitions.length < PARTITIONS_KEPT &&
      !partitions.includes(partition)
    )
      partitions.push(detach(partition));
    return true;
  }

  all(): KnownLines[] {
    return [...this.byName.values()];
  }
}
