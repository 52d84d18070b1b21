import { inFolderOrder } from '../bytes/folder-order';
import { FAMILY_OF_FORM, type LineForm, type SourceLine } from '../evidence';
import type { Line } from '../forms/line';
import type { Observation, Report } from './observation';
import { Pools } from './pools';
import { QuoteRing } from './quotes';

const FORMS = Object.keys(FAMILY_OF_FORM) as LineForm[];
const FORM_IDS = new Map(FORMS.map((form, id) => [form, id]));

const BLOCK_BITS = 12;
const BLOCK_ROWS = 4096;
const UNKNOWN = -2_147_483_648;

// The integer columns.
const PREVIOUS = 0;
const TAG = 1;
const LINE = 2;
const WRITER = 3;
const LEADER = 4;
const EPOCH = 5;
const VERSION = 6;
const ISR = 7;
const LIST = 8;
const DETAILS = 9;
const INTEGERS = 10;

// The floating-point columns.
const TIME = 0;
const OFFSET = 1;
const HIGH_WATERMARK = 2;
const QUOTE = 3;
const FLOATS = 4;

// TAG packs the form, three flags and the file.
const FORM_MASK = 63;
const TIME_INHERITED = 64;
const IS_PROPOSAL = 128;
const IS_FIRST_QUOTE = 256;
const FILE_SHIFT = 9;

interface Block {
  readonly integers: Int32Array;
  readonly floats: Float64Array;
}

const NO_BLOCK: Block = { integers: new Int32Array(0), floats: new Float64Array(0) };

/** Every observation, in 72 bytes. Each row points to the previous row of its partition. */
export class Rows {
  readonly pools = new Pools();
  count = 0;
  /** Whether `sourceLine` was asked for a text that is no longer stored. */
  hasLostText = false;
  private lastLeader = -1;
  private readonly blocks: Block[] = [];
  /** The places of the files that were not read in their order. */
  private readonly movedFiles = new Map<number, number>();
  /** The first lines of each partition are kept apart, so that a noisy partition cannot displace a quiet one. */
  private readonly firstQuotes = new QuoteRing();
  private readonly latestQuotes = new QuoteRing();

  constructor(private readonly files: readonly string[]) {}

  add(report: Report, line: Line, previous: number, isAmongFirst: boolean): number {
    const row = this.count++;
    const { integers, floats } = (this.blocks[row >> BLOCK_BITS] ??= {
      integers: new Int32Array(BLOCK_ROWS * INTEGERS),
      floats: new Float64Array(BLOCK_ROWS * FLOATS),
    });
    const { pools } = this;
    const { leader, isr, replicas, proposedIsr } = report;
    if (leader !== null && leader >= 0 && leader !== this.lastLeader)
      pools.brokers.add((this.lastLeader = leader));
    const isFirstQuote = isAmongFirst && !this.firstQuotes.isFull;
    const at = (row & (BLOCK_ROWS - 1)) * INTEGERS;
    integers[at + PREVIOUS] = previous;
    integers[at + TAG] =
      (line.file << FILE_SHIFT) |
      (isFirstQuote ? IS_FIRST_QUOTE : 0) |
      (proposedIsr === null ? 0 : IS_PROPOSAL) |
      (line.timeInherited ? TIME_INHERITED : 0) |
      (FORM_IDS.get(report.form) ?? 0);
    integers[at + LINE] = line.number;
    integers[at + WRITER] = packed(report.writer);
    integers[at + LEADER] = packed(leader);
    integers[at + EPOCH] = packed(report.leaderEpoch);
    integers[at + VERSION] = packed(report.partitionEpoch);
    integers[at + ISR] = isr === null ? -1 : pools.sortedId(isr);
    if (proposedIsr !== null) integers[at + LIST] = pools.sortedId(proposedIsr);
    else integers[at + LIST] = replicas === null ? -1 : pools.orderedId(replicas);
    integers[at + DETAILS] = report.details;
    const floatAt = (row & (BLOCK_ROWS - 1)) * FLOATS;
    floats[floatAt + TIME] = line.time ?? UNKNOWN;
    floats[floatAt + OFFSET] = report.offset ?? UNKNOWN;
    floats[floatAt + HIGH_WATERMARK] = report.highWatermark ?? UNKNOWN;
    floats[floatAt + QUOTE] = (isFirstQuote ? this.firstQuotes : this.latestQuotes).add(line.text);
    return row;
  }

  /** The members of a large bundle are read in any order. This gives them the places that they have in a folder. */
  sortFilesFrom(first: number): void {
    const { files } = this;
    const members = Array.from({ length: files.length - first }, (_, at) => first + at);
    for (const [at, file] of inFolderOrder(members, (each) => files[each] ?? '').entries())
      if (file !== first + at) this.movedFiles.set(file, first + at);
  }

  /** Ascends with the places of the files, and within a file in reading order. */
  place(row: number, file = this.integer(row, TAG) >> FILE_SHIFT): number {
    return (this.movedFiles.get(file) ?? file) * 2 ** 32 + row;
  }

  get hasMovedFiles(): boolean {
    return this.movedFiles.size > 0;
  }

  /** The `count` rows that end with `last`, in reading order. */
  chain(last: number, count: number): Int32Array {
    const rows = new Int32Array(count);
    for (let index = count - 1, row = last; index >= 0; index--) {
      rows[index] = row;
      row = this.integer(row, PREVIOUS);
    }
    return rows;
  }

  form(row: number): LineForm {
    return FORMS[this.integer(row, TAG) & FORM_MASK] ?? 'setting';
  }

  writer(row: number): number | null {
    return unpacked(this.integer(row, WRITER));
  }

  /** Negative if unknown. */
  time(row: number): number {
    return this.float(row, TIME);
  }

  /** Negative if unknown. */
  offset(row: number): number {
    return this.float(row, OFFSET);
  }

  /** Equal for rows with the same leader, ISR and replicas. */
  valuesKey(row: number): string {
    return `${this.integer(row, LEADER)} ${this.integer(row, ISR)} ${this.integer(row, LIST)}`;
  }

  get(row: number): Observation {
    const { pools } = this;
    // Looking the block up once, and not for each column, is measurably faster.
    const { integers, floats } = this.blocks[row >> BLOCK_BITS] ?? NO_BLOCK;
    const at = (row & (BLOCK_ROWS - 1)) * INTEGERS;
    const floatAt = (row & (BLOCK_ROWS - 1)) * FLOATS;
    const tag = integers[at + TAG] ?? 0;
    const list = pools.list(integers[at + LIST] ?? UNKNOWN);
    return {
      row,
      form: FORMS[tag & FORM_MASK] ?? 'setting',
      time: unpacked(Math.floor(floats[floatAt + TIME] ?? UNKNOWN)),
      timeInherited: (tag & TIME_INHERITED) !== 0,
      writer: unpacked(integers[at + WRITER]),
      leader: unpacked(integers[at + LEADER]),
      leaderEpoch: unpacked(integers[at + EPOCH]),
      partitionEpoch: unpacked(integers[at + VERSION]),
      isr: pools.list(integers[at + ISR] ?? UNKNOWN),
      replicas: tag & IS_PROPOSAL ? null : list,
      proposedIsr: tag & IS_PROPOSAL ? list : null,
      offset: unpacked(floats[floatAt + OFFSET]),
      highWatermark: unpacked(floats[floatAt + HIGH_WATERMARK]),
      details: pools.details(integers[at + DETAILS] ?? 0),
    };
  }

  sourceLine(row: number): SourceLine {
    const tag = this.integer(row, TAG);
    const quotes = tag & IS_FIRST_QUOTE ? this.firstQuotes : this.latestQuotes;
    const text = quotes.get(this.float(row, QUOTE));
    if (text === null) this.hasLostText = true;
    return {
      file: this.files[tag >> FILE_SHIFT] ?? '',
      line: this.integer(row, LINE),
      text: text ?? '',
      form: this.form(row),
      writer: this.writer(row),
      time: unpacked(Math.floor(this.time(row))),
    };
  }

  private integer(row: number, column: number): number {
    const at = (row & (BLOCK_ROWS - 1)) * INTEGERS + column;
    return this.blocks[row >> BLOCK_BITS]?.integers[at] ?? UNKNOWN;
  }

  private float(row: number, column: number): number {
    const at = (row & (BLOCK_ROWS - 1)) * FLOATS + column;
    return this.blocks[row >> BLOCK_BITS]?.floats[at] ?? UNKNOWN;
  }
}

/** Kafka's ids and epochs have 32 bits, so a larger number is none. */
function packed(value: number | null): number {
  return value !== null && value === (value | 0) ? value : UNKNOWN;
}

function unpacked(value = UNKNOWN): number | null {
  return value === UNKNOWN ? null : value;
}
