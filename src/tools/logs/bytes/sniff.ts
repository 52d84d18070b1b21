import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

/** How much of a file decides what it is. */
export const HEAD_BYTES = 4096;

export type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be';
export type Content = Encoding | 'gzip' | 'zip' | 'tar' | 'unsupportedArchive' | 'binary';

const SIGNATURES: readonly (readonly [offset: number, bytes: string, content: Content])[] = [
  [0, '\x1f\x8b', 'gzip'],
  [0, 'PK\x03\x04', 'zip'],
  [0, 'PK\x05\x06', 'zip'],
  [0, 'PK\x07\x08', 'unsupportedArchive'], // the first part of a split zip
  [0, 'Rar!\x1a\x07', 'unsupportedArchive'],
  [0, '\x28\xb5\x2f\xfd', 'unsupportedArchive'], // zstd
  [0, '\xfd7zXZ', 'unsupportedArchive'],
  [0, '7z\xbc\xaf', 'unsupportedArchive'],
  [4, '1AY&SY', 'unsupportedArchive'], // bzip2
  [257, 'ustar\x00', 'tar'],
  [257, 'ustar  \x00', 'tar'],
];

/** Backspace to carriage return, and escape. */
const isTextControl = (byte: number) => (byte >= 7 && byte <= 13) || byte === 27;

/** Judges by content alone: Kafka's binary segments are also named `.log`, and browsers may unpack a `.gz`. */
export function contentOf(head: Uint8Array): Content {
  const text = String.fromCharCode(...head.subarray(0, 300));
  const signature = SIGNATURES.find(([offset, bytes]) => text.startsWith(bytes, offset));
  if (signature !== undefined) return signature[2];
  const marked = getBOMEncoding(head);
  if (marked !== null) return marked;
  const controls = [0, 0];
  for (const [index, byte] of head.entries()) {
    if (byte < 32 && !isTextControl(byte)) controls[index % 2] = (controls[index % 2] ?? 0) + 1;
  }
  const [even = 0, odd = 0] = controls;
  const few = Math.max(3, head.length / 100);
  if (even + odd <= few) return 'utf-8';
  // A piece of a UTF-16 log has no byte order mark. Taken for a binary segment, it would be skipped without a doubt.
  if (even <= few && odd > head.length * 0.4) return 'utf-16le';
  if (odd <= few && even > head.length * 0.4) return 'utf-16be';
  return 'binary';
}

/** Whether these first bytes are those of a zip or tar file. */
export function isBundle(bytes: Uint8Array): boolean {
  const content = contentOf(bytes.subarray(0, HEAD_BYTES));
  return content === 'zip' || content === 'tar';
}
