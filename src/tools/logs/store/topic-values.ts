import { LIMITS } from '../limits';
import { detach } from '../text/detach';
import { isGivenBefore, isProvenBefore, type Moment } from './moment';

const MENTIONS_PER_SETTING = 32;

/** A tool's output shows the value in force. A command may have failed, or may have been undone. */
export type Origin = 'tool' | 'command' | 'other';

/** A broker logs only a topic's own settings. A describe header also has the inherited ones, except Kafka's defaults. */
export type Listing = 'overrides' | 'header';

export interface Mention {
  readonly value: string;
  readonly origin: Origin;
  readonly moment: Moment;
  /** The line shows that the value was set then, and not just that it held. */
  readonly isChange: boolean;
}

/** When each value of a topic's setting was last mentioned, so that a newer output can settle a disagreement. */
export class TopicValues<Entry extends Mention> {
  private readonly mentions = new Map<string, Entry[]>();
  /** The earliest mention of each value that has several. */
  private readonly firstMentions = new Map<string, Mention[]>();
  /** When each kind of listing last lacked the setting. */
  private readonly absences = new Map<string, Partial<Record<Listing, Moment>>>();

  constructor(private readonly isInOrder: boolean) {}

  add(id: string, entry: Entry): void {
    const all = this.mentions.get(id);
    if (all === undefined) {
      if (this.mentions.size < LIMITS.partitions) this.mentions.set(detach(id), [entry]);
      return;
    }
    const { time, zone } = entry.moment;
    const alike = all.find(
      ({ value, origin, moment }) =>
        value === entry.value &&
        origin === entry.origin &&
        moment.zone === zone &&
        (moment.time === null) === (time === null),
    );
    if (alike === undefined) {
      if (all.length < MENTIONS_PER_SETTING) all.push(entry);
      return;
    }
    const isLater = (alike.moment.time ?? 0) <= (time ?? 0);
    if (isLater) all[all.indexOf(alike)] = entry;
    if (time !== null) this.keepIfFirst(id, isLater ? alike : entry);
  }

  addAbsence(id: string, listing: Listing, moment: Moment): void {
    const known = this.absences.get(id);
    const last = known?.[listing];
    if (moment.time === null || (last !== undefined && !isProvenBefore(last, moment))) return;
    if (known !== undefined) known[listing] = moment;
    else if (this.absences.size < LIMITS.partitions)
      this.absences.set(detach(id), { [listing]: moment });
  }

  /** The time of a removal, or of one of these listings without the setting, that follows every mention of the value. */
  removedAt(id: string, value: string, listings: readonly Listing[]): number | null {
    const all = (this.mentions.get(id) ?? []).filter(({ origin }) => origin !== 'command');
    const own = all.filter((each) => each.value === value);
    const ends = [
      ...all.flatMap((each) => (each.value === '' ? each.moment : [])),
      ...listings.flatMap((listing) => this.absences.get(id)?.[listing] ?? []),
    ];
    const isAfterAll = (end: Moment) => own.every(({ moment }) => isProvenBefore(moment, end));
    return own.length === 0 ? null : (ends.find(isAfterAll)?.time ?? null);
  }

  /** The value from a tool that is newer than every mention of another value. */
  settled(id: string): Entry | undefined {
    const all = this.mentions.get(id) ?? [];
    if (all.length >= MENTIONS_PER_SETTING) return undefined;
    return all.findLast(
      (entry) => entry.origin === 'tool' && all.every((other) => this.stands(entry, other)),
    );
  }

  /** When the value is first mentioned after every other one. Null unless dated lines show that it replaced another. */
  changedAt(id: string, value: string): number | null {
    const all = this.dated(id);
    const others = all.filter((each) => each.value !== value);
    const [first] = all
      .filter((each) => each.value === value)
      .filter(({ moment }) => others.every((other) => isProvenBefore(other.moment, moment)))
      .sort((one, other) => (one.moment.time ?? 0) - (other.moment.time ?? 0));
    return first !== undefined && (first.isChange || others.length > 0) ? first.moment.time : null;
  }

  heldBefore(id: string, value: string, time: number): boolean {
    return this.dated(id).some((each) => each.value === value && (each.moment.time ?? 0) < time);
  }

  hasCommand(id: string): boolean {
    return this.mentions.get(id)?.some(({ origin }) => origin === 'command') === true;
  }

  /** Whether no command under `id` may have changed the entry's value. */
  outlastsCommands(entry: Entry, id: string): boolean {
    return (this.mentions.get(id) ?? []).every(
      (other) => other.origin !== 'command' || this.stands(entry, other),
    );
  }

  private dated(id: string): Mention[] {
    return [...(this.mentions.get(id) ?? []), ...(this.firstMentions.get(id) ?? [])].filter(
      ({ origin, moment }) => origin !== 'command' && moment.time !== null,
    );
  }

  private keepIfFirst(id: string, mention: Mention): void {
    const firsts = this.firstMentions.get(id);
    const known = firsts?.find(({ value }) => value === mention.value);
    if (firsts === undefined) this.firstMentions.set(detach(id), [mention]);
    else if (known === undefined) firsts.push(mention);
    else if (isProvenBefore(mention.moment, known.moment)) firsts[firsts.indexOf(known)] = mention;
  }

  private stands({ value, moment }: Entry, other: Entry): boolean {
    return (
      other.value === value ||
      isProvenBefore(other.moment, moment) ||
      (this.isInOrder && isGivenBefore(other.moment, moment))
    );
  }
}
