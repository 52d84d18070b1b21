import type { Bundle } from './bundle';
import { DamageError, type Cursor, type Parsing } from './cursor';

const BLOCK_BYTES = 512;
/** Of a long name or a pax header. */
const METADATA_BYTES = 1 << 20;
const CHECKSUM = { from: 148, to: 156 };

const decoder = new TextDecoder();

/** Reads ustar, GNU, pax and old tar files, also several that were concatenated. */
export function* parseTar(cursor: Cursor, bundle: Bundle): Parsing {
  /** The fields that earlier entries give for the next one, by their names in pax. */
  let extended = new Map<string, string>();
  let isAfterEnd = false;
  while (!isAfterEnd || (yield* cursor.hasMore())) {
    const header = yield* cursor.take(BLOCK_BYTES);
    isAfterEnd = header.every((byte) => byte === 0);
    if (isAfterEnd) continue;
    if (!isTarHeader(header)) throw new DamageError();
    const type = textIn(header, 156, 157);
    let size = numberIn(header, 124, 136);
    if (/[LKxXg]/.test(type)) {
      if (!(size <= METADATA_BYTES)) throw new DamageError();
      const data = yield* cursor.take(size);
      if (type === 'L') extended.set('path', textIn(data, 0, size));
      else if (type === 'K') extended.set('linkpath', textIn(data, 0, size));
      else if (type !== 'g') addPaxFields(extended, data);
    } else {
      if (!bundle.admitsEntry()) return;
      size = /[1-6]/.test(type) ? 0 : Number(extended.get('size') ?? size);
      if (!Number.isSafeInteger(size) || size < 0) throw new DamageError();
      const path = extended.get('GNU.sparse.name') ?? extended.get('path') ?? pathIn(header);
      const isSparse =
        type === 'S' || extended.has('GNU.sparse.major') || extended.has('GNU.sparse.size');
      // The map of an old sparse file continues in blocks that its size does not count.
      for (let hasMore = type === 'S' && header[482] !== 0; hasMore;)
        hasMore = (yield* cursor.take(BLOCK_BYTES))[504] !== 0;
      if (isSparse) bundle.skipMember(path, 'unsupportedMethod');
      else if (type === '2')
        bundle.addLink(path, extended.get('linkpath') ?? textIn(header, 157, 257));
      // A hard link repeats a member that is read under its first name.
      else if (/^[07]?$/.test(type)) bundle.beginMember(path);
      else bundle.addOther(path);
      yield* cursor.pass(size, (part) => {
        bundle.push(part);
      });
      bundle.endMember(true);
      extended = new Map();
    }
    yield* cursor.pass((BLOCK_BYTES - (size % BLOCK_BYTES)) % BLOCK_BYTES);
  }
}

/** The oldest format has no signature, but every header has a checksum. */
export function isTarHeader(bytes: Uint8Array): boolean {
  if (bytes.length < BLOCK_BYTES || !bytes.subarray(0, BLOCK_BYTES).includes(0)) return false;
  let sum = 0;
  for (let at = 0; at < BLOCK_BYTES; at++)
    sum += at >= CHECKSUM.from && at < CHECKSUM.to ? 32 : (bytes[at] ?? 0);
  return sum === numberIn(bytes, CHECKSUM.from, CHECKSUM.to);
}

function pathIn(header: Uint8Array): string {
  // GNU's signature differs, and its format has other fields in place of the prefix.
  const prefix = textIn(header, 257, 263) === 'ustar' ? textIn(header, 345, 500) : '';
  return `${prefix}/${textIn(header, 0, 100)}`;
}

/** Each record is `LENGTH key=value` and a line feed. */
function addPaxFields(fields: Map<string, string>, data: Uint8Array): void {
  for (let at = 0; at < data.length && data[at] !== 0;) {
    const [digits] = /^[1-9]\d*(?= )/.exec(textIn(data, at, at + 10)) ?? [];
    if (digits === undefined) throw new DamageError();
    const record = textIn(data, at + digits.length + 1, at + Number(digits) - 1);
    const [, key, value = ''] =
      /^(path|linkpath|size|GNU\.sparse\.(?:name|major|size))=(.+)$/s.exec(record) ?? [];
    if (key !== undefined) fields.set(key, value);
    at += Number(digits);
  }
}

function textIn(bytes: Uint8Array, from: number, to: number): string {
  const field = bytes.subarray(from, to);
  const end = field.indexOf(0);
  return decoder.decode(end < 0 ? field : field.subarray(0, end));
}

/** Octal, or binary if the first bit is set. NaN if it is neither. */
function numberIn(bytes: Uint8Array, from: number, to: number): number {
  if (bytes[from] === 0x80)
    return bytes.subarray(from + 1, to).reduce((sum, byte) => 256 * sum + byte, 0);
  const digits = textIn(bytes, from, to).trim();
  return /^[0-7]*$/.test(digits) ? parseInt(`0${digits}`, 8) : NaN;
}
