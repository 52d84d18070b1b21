import {
  FAMILY_OF_FORM,
  type Limit,
  type LineForm,
  type OutputOrder,
  type SkippedInput,
  type SkipReason,
  type SourceLine,
} from '../evidence';
import type { Line } from '../forms/line';
import { LIMITS } from '../limits';
import { detach } from '../text/detach';
import { BrokerLog } from './brokers';
import { DeletedReplicas } from './deleted-replicas';
import { Directories } from './directories';
import { Fetchers } from './fetchers';
import { KnownLineLog } from './known-lines';
import type { Details, Report } from './observation';
import { Outputs } from './outputs';
import { shortened } from './quotes';
import { Rows } from './rows';
import { Settings, type FoundSetting } from './settings';
import { Symptoms } from './symptoms';
import { TopicDeletions } from './topic-deletions';
import { UnreadLines } from './unread-lines';
import { Zones } from './zones';

/** How many lines of a partition keep their text however many follow. */
const FIRST_LINES = 40;

const OF_SERVER_LOG = new Set(
  Object.keys(FAMILY_OF_FORM).filter((form) => FAMILY_OF_FORM[form as LineForm] === 'serverLog'),
);

/** The rows of one partition. */
export interface Chain {
  last: number;
  count: number;
}

/** A record that empties the ELR of a topic, or of all topics. */
export interface ElrClearing {
  readonly topic: string | null;
  /** The first row that follows it. */
  readonly beforeRow: number;
  readonly file: number;
  readonly line: SourceLine;
}

/** Everything that the lines said, in reading order. Nothing in it refers to the text that was read. */
export class Findings {
  readonly files: string[] = [];
  readonly rows = new Rows(this.files);
  readonly settings: Settings;
  readonly brokers = new BrokerLog(this.rows);
  readonly symptoms = new Symptoms();
  readonly fetchers = new Fetchers();
  readonly knownLines = new KnownLineLog();
  readonly zones = new Zones();
  readonly directories = new Directories();
  readonly outputs: Outputs;
  readonly unread = new UnreadLines();
  /** By `topic-partition`. */
  readonly observed = new Map<string, Chain>();
  /** By `topicId-partition`. */
  readonly dumped = new Map<string, Chain>();
  readonly topicNames = new Map<string, string>();
  /** By topic id, from a dump. */
  readonly removedTopics = new Map<string, SourceLine>();
  readonly deletions = new TopicDeletions();
  readonly deletedReplicas = new DeletedReplicas();
  readonly elrClearings: ElrClearing[] = [];
  readonly forms = new Set<LineForm>();
  readonly modes = new Set<'kraft' | 'zookeeper'>();
  readonly limitsReached = new Set<Limit>();
  readonly skipped: SkippedInput[] = [];
  /** By `topic-partition`, where each log ended when the open file's broker loaded it. */
  readonly loadedEndOffsets = new Map<string, number>();
  recognisedLines = 0;
  /** Recognized by a known message alone. They prove nothing, so they raise the same doubts as unknown lines. */
  answeredLines = 0;
  unrecognisedLines = 0;
  /** How often the output of a tool that lists brokers or log directories has begun. */
  queryOutputs = 0;
  hasToolError = false;
  hasClientLines = false;
  private lastForm: LineForm | null = null;
  private ignoredRows = 0;
  private readonly recent: { chains?: Map<string, Chain>; key?: string; chain?: Chain } = {};

  constructor(order: OutputOrder) {
    this.outputs = new Outputs(this.files, this.rows, order, (dateLine) => {
      const used = this.unread.withdrawPreamble(dateLine);
      this.unrecognisedLines -= used;
      this.recognisedLines += used;
    });
    this.settings = new Settings(this.files, order === 'asGiven');
  }

  /** Whether the open file has output so far past a limit that reading on would only take time. */
  get isFileAbandoned(): boolean {
    return this.ignoredRows >= LIMITS.ignoredRows;
  }

  get hasTooManyBrokers(): boolean {
    return this.rows.pools.brokers.size > LIMITS.brokers;
  }

  addFile(name: string): number {
    this.ignoredRows = 0;
    this.loadedEndOffsets.clear();
    this.knownLines.beginFile();
    this.unread.beginFile(name);
    return this.files.push(name) - 1;
  }

  skip(file: string, reason: SkipReason): void {
    const last = this.skipped.at(-1);
    if (last?.file !== file || last.reason !== reason) this.skipped.push({ file, reason });
  }

  saw(form: LineForm): void {
    this.forms.add(form);
  }

  /** The value for `Report.details`. */
  details(details: Details<string>): number {
    return this.rows.pools.detailsId(details);
  }

  observe(partition: string, report: Report, line: Line): void {
    const { writer, form } = report;
    if (writer !== null && writer !== this.symptoms.writer && OF_SERVER_LOG.has(form))
      this.symptoms.noteWriter(writer);
    this.append(this.observed, partition, report, line);
  }

  /** A row of a tool's output. */
  observeRow(topic: string, partition: string, report: Report, line: Line): void {
    this.outputs.row(report.form, topic, Number(partition), line);
    this.outputs.noteIsr(report);
    if (!this.append(this.observed, `${topic}-${partition}`, report, line)) this.ignoredRows++;
  }

  observeInDump(topicId: string, partition: number, report: Report, line: Line): void {
    this.append(this.dumped, `${topicId}-${partition}`, report, line);
  }

  setting(found: FoundSetting, form: LineForm, line: Line): void {
    this.saw(form);
    this.settings.add(found, form, line);
  }

  nameTopic(topicId: string, name: string): void {
    if (this.topicNames.has(topicId) || this.topicNames.size >= LIMITS.partitions) return;
    this.topicNames.set(detach(topicId), detach(name));
  }

  /** The open output gives a topic's id. */
  describeTopic(topicId: string, name: string): void {
    this.nameTopic(topicId, name);
    const { currentDate } = this.outputs;
    if (currentDate !== null) this.deletions.addDescribedId(name, topicId, currentDate);
  }

  removeTopic(topicId: string, line: Line): void {
    if (this.removedTopics.size >= LIMITS.brokerEvents) return;
    this.removedTopics.set(topicId, this.sourceLine('topicRecord', line));
  }

  /** A broker's line gives the id of a partition's topic. */
  noteTopicId(partition: string, id: string | undefined, { time }: Line): void {
    if (id !== undefined && time !== null)
      this.deletions.addId(partition.slice(0, partition.lastIndexOf('-')), id, Math.floor(time));
  }

  clearElr(topic: string | null, line: Line): void {
    if (this.elrClearings.length >= LIMITS.brokerEvents) return;
    const source = this.sourceLine('clearElrRecord', line);
    this.elrClearings.push({ topic, beforeRow: this.rows.count, file: line.file, line: source });
  }

  sourceLine(form: LineForm, line: Line, text = line.text): SourceLine {
    this.saw(form);
    return {
      file: this.files[line.file] ?? '',
      line: line.number,
      text: detach(shortened(text)),
      form,
      writer: null,
      time: line.time === null ? null : Math.floor(line.time),
    };
  }

  /** False if a limit leaves the line out. */
  private append(chains: Map<string, Chain>, key: string, report: Report, line: Line): boolean {
    if (report.form !== this.lastForm) this.saw((this.lastForm = report.form));
    if (this.rows.count >= LIMITS.observations || this.rows.pools.isFull) {
      this.limitsReached.add('observations');
      return false;
    }
    if (this.hasTooManyBrokers) return false;
    // Lines about one partition often follow each other, and comparing is faster than looking up.
    const { recent } = this;
    let chain = recent.chains === chains && recent.key === key ? recent.chain : chains.get(key);
    if (chain === undefined) {
      if (this.observed.size + this.dumped.size >= LIMITS.partitions) {
        this.limitsReached.add('partitions');
        return false;
      }
      chain = { last: -1, count: 0 };
      chains.set(detach(key), chain);
    }
    recent.chains = chains;
    recent.key = key;
    recent.chain = chain;
    chain.last = this.rows.add(report, line, chain.last, chain.count++ < FIRST_LINES);
    return true;
  }
}
