import {
  NO_BROKERS,
  NO_LEADER,
  type Brokers,
  type Doubt,
  type LineForm,
  type OutputOrder,
  type OutputSource,
} from '../evidence';
import type { Line } from '../forms/line';
import { LIMITS } from '../limits';
import { detach } from '../text/detach';
import { LaterLines } from './later-lines';
import { hasTimeOfLog, isGivenBefore, isProvenBefore, momentOf, type Moment } from './moment';
import type { Report } from './observation';
import { parseBrokers } from './pools';
import type { Rows } from './rows';
import { Stops } from './stops';

/** The lines of one output can each have a time of their own. */
const SAME_OUTPUT_MS = 5_000;
/** Outputs for different topics that are further apart do not show one moment. */
const SAME_MOMENT_MS = 300_000;
/** By default, a broker has this long to report a failed directory to the controller (log.dir.failure.timeout.ms). */
const FAILURE_SPREADS_MS = 30_000;

/** An output this close below a command such as `grep` is what that command printed. */
const SELECTION_LINES = 2;
const NAMESPACE = /\b(?:kubectl|oc) .*? -- /;

/** One run of a tool. */
export interface Output extends Moment {
  readonly source: OutputSource;
  readonly form: LineForm;
  readonly firstRow: number;
  /** The time was printed for this output. Otherwise it only says that the output is no older. */
  readonly isDated: boolean;
  readonly isFiltered: boolean;
  /** Its first topic is an argument of the command, which may be a script that describes only that topic. */
  readonly isTopicNamed: boolean;
  /** A line above it with a stop or a change that it may not reflect. */
  stopLine: number | null;
  /** The brokers with a replica that is outside its ISR, or whose partition has no leader. */
  lacking: Brokers;
  topicCount: number;
  /** An output that is not proven older repeats only some of its topics. */
  isPartlyRepeated: boolean;
  /** A newer output has one of its topics. */
  isRepeated: boolean;
}

/** One topic in one output. */
interface Listing {
  readonly topic: string;
  expected: number | null;
  readonly partitions: Set<number>;
  cutOff: number;
  isAbandoned?: true;
}

/** Splits the rows of tools into outputs, and knows which of them are incomplete and which are outdated. */
export class Outputs {
  stops = new Stops();
  /** The line of the open file's last change that no query has followed. */
  changeLine: number | null = null;
  /** The open file's last command. */
  command = '';
  readonly later: LaterLines;
  /** The latest time that was printed for any output. */
  latestDate = -Infinity;
  private readonly all: Output[] = [];
  private readonly newestOfTopic = new Map<string, Output>();
  private readonly gaps: { output: Output; topic: string; doubt: Doubt }[] = [];
  private current: Output | null = null;
  /** The time of the current output's first line, whatever gave it. */
  private beganAt: number | null = null;
  private readonly listings = new Map<string, Listing>();
  private listing: Listing | null = null;
  private isFiltered = false;
  /** The line of the last command such as `grep`, until the next output is announced. */
  private selectionLine = -Infinity;
  private expectedTopics = 0;
  /** By topic, whether each of its partitions was deleted between its last row and a later output. */
  private readonly deleted = new Map<string, boolean>();
  /** From `kafka-topics --list` and `kafka-configs`. */
  private readonly listedTopics = new Set<string>();

  constructor(
    private readonly files: readonly string[],
    private readonly rows: Rows,
    private readonly order: OutputOrder,
    private readonly onBegin: (dateLine: string | null) => void,
  ) {
    this.later = new LaterLines(files);
  }

  get count(): number {
    return this.all.length;
  }

  /** Whether the last command prints a file, whose age is unknown. */
  get isSaved(): boolean {
    return /^(?:sudo )?(?:cat|less|more) /.test(this.command);
  }

  noteSelection(line: number): void {
    this.end();
    this.selectionLine = line;
  }

  expectTopic(topic: string): void {
    if (this.listedTopics.size < LIMITS.partitions) this.listedTopics.add(detach(topic));
  }

  /** A command or a title announces a new output. */
  announce(isFiltered: boolean): void {
    this.end();
    this.isFiltered = isFiltered;
    this.selectionLine = -Infinity;
  }

  /** The output that has just ended turns out to be for one topic. */
  filterLast(): void {
    const output = this.all.at(-1);
    if (output !== undefined) this.gaps.push({ output, topic: '', doubt: { kind: 'filtered' } });
  }

  expectTopics(count: number): void {
    this.end();
    this.expectedTopics = count;
  }

  /** The time that was printed for the open output. */
  get currentDate(): number | null {
    return this.current?.isDated === true ? this.current.time : null;
  }

  header(form: LineForm, topic: string, expected: number | null, line: Line): Listing {
    const isLater = Math.abs((line.time ?? 0) - (this.beganAt ?? 0)) > SAME_OUTPUT_MS;
    const isFull = this.listings.size >= LIMITS.partitions;
    if (this.current?.form !== form || this.listings.has(topic) || isLater || isFull) this.end();
    this.current ??= this.begin(form, topic, line);
    this.listing = { topic: detach(topic), expected, partitions: new Set(), cutOff: 0 };
    this.listings.set(this.listing.topic, this.listing);
    return this.listing;
  }

  /** Call this before the row is stored. */
  row(form: LineForm, topic: string, partition: number, line: Line): void {
    let listing = this.listing?.topic === topic ? this.listing : this.listings.get(topic);
    if (listing === undefined || this.current?.form !== form || listing.partitions.has(partition)) {
      listing = this.header(form, topic, null, line);
    }
    if (listing.partitions.size < LIMITS.partitions) listing.partitions.add(partition);
  }

  noteIsr({ leader, isr, replicas }: Report): void {
    const { current, stops } = this;
    if (current === null || replicas === null) return;
    if (leader !== NO_LEADER && (isr?.length ?? 0) >= replicas.length) return;
    const { isSaved } = this;
    const [inSync, all] = [parseBrokers(isr ?? ''), parseBrokers(replicas)];
    const missing = all.filter((broker) => !inSync.includes(broker));
    for (const broker of leader === NO_LEADER ? all : missing) {
      if (current.lacking.length < LIMITS.brokers && !current.lacking.includes(broker))
        current.lacking = [...current.lacking, broker];
    }
    stops.noteMissing(missing, isSaved);
    if (current.stopLine !== null && !isSaved) current.stopLine = stops.firstLine;
  }

  /** Reading ends within the topic, which therefore lacks rows through no fault of the output. */
  abandonTopic(): void {
    if (this.listing !== null) this.listing.isAbandoned = true;
  }

  cutOffRow(): void {
    if (this.listing !== null) this.listing.cutOff++;
  }

  /** The output has visibly ended, which stands in for headers. */
  endWithAllRows(): void {
    for (const listing of this.listings.values()) listing.expected ??= listing.partitions.size;
    this.announce(false);
  }

  endFile(): void {
    this.command = '';
    this.stops = new Stops();
    this.changeLine = null;
    this.announce(false);
    this.expectedTopics = 0;
  }

  /** The output that a tool's row belongs to. */
  of(row: number): Output | undefined {
    let [low, high] = [0, this.all.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.all[middle]?.firstRow ?? 0) <= row) low = middle + 1;
      else high = middle;
    }
    return this.all[low - 1];
  }

  /** Whether times or the user prove that `one` is newer than `other`. */
  isNewer(one: Output, other: Output): boolean {
    if (isDatedAfter(one, other)) return true;
    return !isDatedAfter(other, one) && this.rank(one) > this.rank(other);
  }

  /** Whether the user has named an output as the newest. */
  get isReordered(): boolean {
    return this.order !== 'asGiven' && this.order.length > 0;
  }

  /** Higher for an output that the user says is newer. */
  rank({ source: { id } }: Output): number {
    if (this.order === 'asGiven') return id;
    return this.order.includes(id) ? 1 / (2 + this.order.indexOf(id)) : 0;
  }

  noteDeleted(topic: string, isDeleted: boolean): void {
    this.deleted.set(topic, isDeleted && this.deleted.get(topic) !== false);
  }

  /** The newest output of each topic. A deleted topic does not keep an output in use that a newer one repeats. */
  private get used(): Output[] {
    const used = new Set<Output>();
    for (const [topic, output] of this.newestOfTopic)
      if (!output.isRepeated || this.deleted.get(topic) !== true) used.add(output);
    return [...used];
  }

  /** When another tool printed a line. A date counts only if it was printed for that tool. */
  momentOfQuery(line: Line): Moment {
    const moment = momentOf(line);
    const previous = this.all.at(-1);
    const isShared = previous?.file === moment.file && previous.time === moment.time;
    return this.isSaved || isShared || hasTimeOfLog(line) ? { ...moment, time: null } : moment;
  }

  /**
   * Whether the newest outputs have the broker in all of its ISRs, and are newer than a report of its failed directory.
   * `isRepairLogged` dates a report without a time: it is then older than any output that is newer than the logs.
   */
  showsRecovery(broker: number, report: Moment, isRepairLogged: boolean): boolean {
    const { used } = this;
    const settled = {
      ...report,
      time: report.time === null ? null : report.time + FAILURE_SPREADS_MS,
    };
    const isNewer = (output: Output): boolean => {
      if (output.isDated && isProvenBefore(settled, output)) return true;
      if (this.isOrdered(output)) return isGivenBefore(report, output);
      const isBelow = report.file === output.file && report.line > output.line;
      return (
        isRepairLogged &&
        report.time === null &&
        !isBelow &&
        this.laterDoubts(output).every(({ kind }) => kind !== 'laterLogs')
      );
    };
    return used.length > 0 && used.every((each) => !each.lacking.includes(broker) && isNewer(each));
  }

  /** Whether there are outputs, and none has the topic. */
  lacks(topic: string): boolean {
    return this.newestOfTopic.size > 0 && !this.newestOfTopic.has(topic);
  }

  /** What is missing from the outputs that may be the newest of their topics. */
  doubts(): Doubt[] {
    const doubts = this.gaps
      .filter(({ output, topic, doubt }) => {
        const newest = this.newestOfTopic.get(topic) ?? output;
        return !(doubt.kind === 'filtered'
          ? this.replaces(newest, output)
          : this.isNewer(newest, output));
      })
      .map(({ doubt }) => doubt);
    const { used } = this;
    const latest = used.reduce((most, { time }) => Math.max(most, time ?? 0), 0);
    for (const output of used) {
      const isOlder = latest - (output.time ?? latest) > SAME_MOMENT_MS;
      if (isOlder || output.isPartlyRepeated) doubts.push({ kind: 'partlyOutdated' });
      // That logs go on after an output is no second reason, if a newer output exists.
      const isBehind = isOlder || (output.isPartlyRepeated && output.isRepeated);
      doubts.push(
        ...this.laterDoubts(output).filter(({ kind }) => !isBehind || kind !== 'laterLogs'),
      );
    }
    const absent = [...this.listedTopics].filter((topic) => !this.newestOfTopic.has(topic)).length;
    if (absent > 0 && used.length > 0)
      doubts.push({ kind: 'missingTopics', absent, expected: this.listedTopics.size });
    const isFull = Math.max(this.gaps.length, this.all.length) >= LIMITS.partitions;
    return isFull ? [...doubts, { kind: 'unreadInput' }] : doubts;
  }

  /** An output with full ISRs adds nothing to one below it, unless it is proven newer. */
  private replaces(one: Output, other: Output): boolean {
    const isBelow = one.file === other.file && one.line > other.line;
    return (
      this.isNewer(one, other) ||
      (isBelow && other.lacking.length === 0 && !this.isNewer(other, one))
    );
  }

  private laterDoubts(output: Output): Doubt[] {
    const { file, stopLine, isDated } = output;
    if (stopLine !== null) return [this.later.doubtAt('possibleChange', { file, line: stopLine })];
    return this.later.doubtsAbout(
      isDated ? output : { ...output, time: null },
      this.isOrdered(output),
    );
  }

  /** The user says that the output is newer than the input before it. */
  private isOrdered({ source }: Output): boolean {
    return this.order === 'asGiven' || this.order.includes(source.id);
  }

  private begin(form: LineForm, topic: string, line: Line): Output {
    const { file, number, timeInherited, datedBy } = line;
    const moment = momentOf(this.isSaved ? { ...line, time: null } : line);
    const { time } = moment;
    this.beganAt = line.time;
    if (!this.isSaved) this.stops.beginOutput();
    const previous = this.all.at(-1);
    const sharesTime = previous?.file === file && previous.time === time;
    const output = {
      source: { id: this.all.length, file: this.files[file] ?? '', line: number },
      ...moment,
      lacking: NO_BROKERS,
      form,
      firstRow: this.rows.count,
      isFiltered: this.isFiltered || number - this.selectionLine <= SELECTION_LINES,
      stopLine: this.stops.firstLine ?? (this.isSaved ? this.changeLine : null),
      isTopicNamed: this.command
        .replace(NAMESPACE, '')
        .split(/[^\w.-]/)
        .includes(topic),
      topicCount: 0,
      isPartlyRepeated: false,
      isRepeated: false,
      isDated: time !== null && (!timeInherited || !(sharesTime || hasTimeOfLog(line))),
    };
    if (output.isDated) this.latestDate = Math.max(this.latestDate, time ?? -Infinity);
    this.onBegin(output.isDated ? datedBy : null);
    if (this.all.length < LIMITS.partitions) this.all.push(output);
    return output;
  }

  private end(): void {
    const { current: output, listings, expectedTopics, newestOfTopic } = this;
    if (output === null) return;
    output.topicCount = listings.size;
    const absent = expectedTopics - listings.size;
    const isFiltered = output.isFiltered || (output.isTopicNamed && listings.size === 1);
    let ofOutput: Doubt | null = isFiltered ? { kind: 'filtered' } : null;
    if (absent > 0) ofOutput = { kind: 'missingTopics', absent, expected: expectedTopics };
    for (const [topic, listing] of listings) {
      const doubt = gapIn(listing) ?? ofOutput;
      if (doubt !== null && this.gaps.length < LIMITS.partitions)
        this.gaps.push({ output, topic, doubt });
      const newest = newestOfTopic.get(topic);
      if (newest !== undefined) {
        // Of two with as many topics, the older one stays in use only if it has one that the other lacks.
        const excess = newest.topicCount - output.topicCount;
        const isWider = excess === 0 ? !this.isNewer(newest, output) : excess > 0;
        const [wider, narrower] = isWider ? [newest, output] : [output, newest];
        newest.isRepeated ||= this.isNewer(output, newest);
        output.isRepeated ||= this.isNewer(newest, output);
        wider.isPartlyRepeated ||= !this.replaces(wider, narrower);
      }
      if (
        newest === undefined
          ? newestOfTopic.size < LIMITS.partitions
          : !this.isNewer(newest, output)
      ) {
        newestOfTopic.set(topic, output);
      }
    }
    listings.clear();
    this.current = this.listing = null;
    this.expectedTopics = 0;
  }
}

function isDatedAfter(one: Output, other: Output): boolean {
  if (!isProvenBefore(other, one)) return false;
  return other.isDated || (one.file === other.file && one.source.id > other.source.id);
}

function gapIn({ topic, expected, partitions, cutOff, isAbandoned }: Listing): Doubt | null {
  if (expected === null) return { kind: 'noHeader' };
  // A header that announces fewer partitions belongs to another output.
  for (const partition of partitions) if (partition >= expected) return { kind: 'noHeader' };
  if (partitions.size === expected || isAbandoned) return null;
  const absent = Math.max(0, expected - partitions.size - cutOff);
  return { kind: 'missingPartitions', topic, expected, absent, cutOff };
}
