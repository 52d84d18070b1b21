import { FileError, positionAt } from './file-error';
import t from '#texts/files';

const BYTE_ORDER_MARKS = [
  // UTF-32 comes first, because its little-endian mark begins with that of UTF-16.
  { encoding: 'UTF-32', mark: [0xff, 0xfe, 0, 0] },
  { encoding: 'UTF-32', mark: [0, 0, 0xfe, 0xff] },
  { encoding: 'UTF-8', mark: [0xef, 0xbb, 0xbf] },
  { encoding: 'UTF-16LE', mark: [0xff, 0xfe] },
  { encoding: 'UTF-16BE', mark: [0xfe, 0xff] },
];

/**
 * Bytes that Western text in Windows-1252 does not have: a UTF-8 sequence, an unassigned byte, or four non-ASCII bytes
 * in a row, as in GBK or Windows-1251. The pattern applies to a string with one character per byte.
 */
const NOT_WINDOWS_1252 =
  /[\xc2-\xdd][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\x81\x8d\x8f\x90\x9d]|[\x80-\xff]{4}/;

/** The text of a file in UTF-8, UTF-16 or Windows-1252. Throws FileError rather than replace a character. */
export function decodeText(bytes: Uint8Array): string {
  const encoding = markedEncoding(bytes) ?? unmarkedUtf16(bytes);
  if (encoding === 'UTF-32') throw new FileError('file', t().unsupportedEncoding(encoding));
  const text = decodeStrictly(bytes, encoding ?? 'UTF-8');
  if (text !== null && !text.includes('\0')) return text;
  if (text === null && encoding !== null) {
    const lossy = new TextDecoder(encoding).decode(bytes);
    const position = positionAt(lossy, lossy.indexOf('\ufffd'));
    throw new FileError('file', t().invalidInEncoding(encoding), position);
  }
  if (bytes.includes(0)) throw new FileError('file', t().notText);
  return decodeWindows1252(bytes);
}

function markedEncoding(bytes: Uint8Array): string | null {
  const found = BYTE_ORDER_MARKS.find(({ mark }) => mark.every((byte, at) => bytes[at] === byte));
  return found?.encoding ?? null;
}

/** JSON begins with an ASCII character, which has a zero byte in UTF-16. */
function unmarkedUtf16([first, second]: Uint8Array): string | null {
  if (first === undefined || second === undefined || (first === 0) === (second === 0)) return null;
  return first === 0 ? 'UTF-16BE' : 'UTF-16LE';
}

function decodeStrictly(bytes: Uint8Array, encoding: string): string | null {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

function decodeWindows1252(bytes: Uint8Array): string {
  // Without `stream`, some Node releases decode this encoding as ISO 8859-1, which has no “€” or curly quotes.
  const text = new TextDecoder('windows-1252').decode(bytes, { stream: true });
  for (const { index, 0: run } of text.matchAll(/[\x80-\uffff]+/g)) {
    const start = bytes.subarray(index, index + Math.min(run.length, 4));
    if (NOT_WINDOWS_1252.test(String.fromCharCode(...start))) {
      throw new FileError('file', t().unknownEncoding, positionAt(text, index));
    }
  }
  return text;
}
