// Reads a zip file from its start, because a pipe cannot seek to the directory at its end. fflate's `Unzip` does so too,
// but it notices neither encryption nor a wrong checksum, and ends a streamed member at any signature in its data.
//
//   local header, data, [data descriptor]   for each entry
//   directory entry                         for each entry
//   [zip64 end record, zip64 locator], end record
import { Inflate } from 'fflate';
import type { Bundle } from './bundle';
import { crc32 } from './crc';
import { DamageError, type Cursor, type Parsing } from './cursor';
import { BYTES_WITHOUT_OUTPUT, STEP_BYTES, type Expansion } from './expansion';
import { concatenate, viewOf } from './sink';

const LOCAL_HEADER = 0x04034b50;
const DESCRIPTOR = 0x08074b50;
const DIRECTORY_ENTRY = 0x02014b50;
const ZIP64_END = 0x06064b50;
const ZIP64_LOCATOR = 0x07064b50;
const END = 0x06054b50;
const LETTER_P = 0x50;

const IS_ENCRYPTED = 1;
const HAS_DESCRIPTOR = 8;
const STORED = 0;
const DEFLATED = 8;
const ZIP64_FIELD = 1;
const SIZE_IS_IN_ZIP64_FIELD = 0xffffffff;
const FILE_TYPE = 0o170000;
const SYMBOLIC_LINK = 0o120000;

/** A descriptor has a checksum and two sizes of 4 or 8 bytes, mostly after a signature. */
const DESCRIPTORS = [
  { length: 24, crcAt: 4 },
  { length: 16, crcAt: 4 },
  { length: 20, crcAt: 0 },
  { length: 12, crcAt: 0 },
];
/** The longest descriptor, and all but one byte of the signature after it. */
const UNDECIDED_BYTES = 27;

const decoder = new TextDecoder();

type Use = (part: Uint8Array) => void;

export function* parseZip(cursor: Cursor, bundle: Bundle, expansion: Expansion): Parsing {
  /** Entries that the directory has not listed yet. */
  let unlisted = 0;
  for (;;) {
    const signature = viewOf(yield* cursor.take(4)).getUint32(0, true);
    if (signature === LOCAL_HEADER) {
      if (!bundle.admitsEntry()) return;
      unlisted++;
      yield* parseEntry(cursor, bundle, expansion);
    } else if (signature === DIRECTORY_ENTRY && unlisted-- > 0) {
      const entry = viewOf(yield* cursor.take(42));
      const path = decoder.decode(yield* cursor.take(entry.getUint16(24, true)));
      yield* cursor.pass(entry.getUint16(26, true) + entry.getUint16(28, true));
      if ((entry.getUint16(36, true) & FILE_TYPE) === SYMBOLIC_LINK) bundle.turnIntoLink(path);
    } else if (signature === ZIP64_END) {
      yield* cursor.pass(viewOf(yield* cursor.take(8)).getUint32(0, true));
    } else if (signature === ZIP64_LOCATOR) yield* cursor.pass(16);
    else if (signature === END && unlisted === 0) {
      yield* cursor.pass(viewOf(yield* cursor.take(18)).getUint16(16, true));
      // Only padding may follow. Anything else, such as a second zip file, would be lost without a notice.
      while (yield* cursor.hasMore())
        if ((yield* cursor.some(STEP_BYTES)).some((byte) => byte > 32)) throw new DamageError();
      return;
    } else throw new DamageError();
  }
}

function* parseEntry(cursor: Cursor, bundle: Bundle, expansion: Expansion): Parsing {
  const header = viewOf(yield* cursor.take(26));
  const flags = header.getUint16(2, true);
  const method = header.getUint16(4, true);
  const path = decoder.decode(yield* cursor.take(header.getUint16(22, true)));
  const extra = viewOf(yield* cursor.take(header.getUint16(24, true)));

  function* passData(use?: Use): Parsing<number> {
    if (flags & HAS_DESCRIPTOR) return yield* passToDescriptor(cursor, use);
    const size = header.getUint32(14, true);
    yield* cursor.pass(size === SIZE_IS_IN_ZIP64_FIELD ? zip64PackedSize(extra) : size, use);
    return header.getUint32(10, true);
  }

  if (flags & IS_ENCRYPTED || (method !== STORED && method !== DEFLATED)) {
    bundle.skipMember(path, flags & IS_ENCRYPTED ? 'encrypted' : 'unsupportedMethod');
    yield* passData();
    return;
  }
  let crc = 0;
  const write: Use = (part) => {
    crc = crc32(crc, part);
    bundle.push(part);
  };
  const inflater = method === DEFLATED ? new Inflater(write, expansion) : null;
  bundle.beginMember(path);
  const expected = yield* passData(inflater?.push ?? write);
  const isIntact = crc === expected && inflater?.isStopped !== true;
  bundle.endMember(isIntact);
  if (!isIntact && !expansion.isTooFar) bundle.skipMember(path, 'damagedArchive');
}

/** After damage, it ignores the rest of its member, so that the next one can be read. */
class Inflater {
  isStopped = false;
  private readonly output: Uint8Array[] = [];
  private readonly inflate = new Inflate((bytes) => this.output.push(bytes));
  private withoutOutput = 0;

  constructor(
    private readonly write: Use,
    private readonly expansion: Expansion,
  ) {}

  readonly push: Use = (bytes) => {
    for (let at = 0; at < bytes.length; at += STEP_BYTES) {
      this.isStopped ||= this.expansion.isTooFar || this.withoutOutput > BYTES_WITHOUT_OUTPUT;
      if (!this.isStopped) this.step(new Uint8Array(bytes.subarray(at, at + STEP_BYTES)));
    }
  };

  private step(bytes: Uint8Array): void {
    this.withoutOutput += bytes.length;
    try {
      this.inflate.push(bytes);
    } catch {
      this.isStopped = true;
    }
    for (const part of this.output.splice(0)) {
      if (part.length > 0) this.withoutOutput = 0;
      this.expansion.addExpanded(part.length);
      this.write(part);
    }
  }
}

/**
 * Passes data of unknown length, and returns its checksum. The data ends at a descriptor that has the length so far and
 * is followed by a header.
 */
function* passToDescriptor(cursor: Cursor, use?: Use): Parsing<number> {
  let window: Uint8Array = new Uint8Array(0);
  let passed = 0;
  for (;;) {
    window = concatenate([window, yield* cursor.some(STEP_BYTES)]);
    const view = viewOf(window);
    for (let at = -1; (at = window.indexOf(LETTER_P, at + 1)) >= 0 && at + 4 <= window.length;) {
      const signature = view.getUint32(at, true);
      if (signature !== LOCAL_HEADER && signature !== DIRECTORY_ENTRY) continue;
      for (const { length, crcAt } of DESCRIPTORS) {
        const start = at - length;
        if (start < 0 || (crcAt > 0 && view.getUint32(start, true) !== DESCRIPTOR)) continue;
        if (view.getUint32(start + crcAt + 4, true) !== (passed + start) >>> 0) continue;
        use?.(window.subarray(0, start));
        cursor.putBack(window.subarray(at));
        return view.getUint32(start + crcAt, true);
      }
    }
    const decided = Math.max(0, window.length - UNDECIDED_BYTES);
    use?.(window.subarray(0, decided));
    passed += decided;
    window = window.subarray(decided);
  }
}

/** In a local header, the field has both sizes, and the packed one is the second. */
function zip64PackedSize(extra: DataView): number {
  for (let at = 0; at + 20 <= extra.byteLength; at += 4 + extra.getUint16(at + 2, true)) {
    if (extra.getUint16(at, true) === ZIP64_FIELD) return Number(extra.getBigUint64(at + 12, true));
  }
  throw new DamageError();
}
