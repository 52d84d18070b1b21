import { viewOf } from './sink';

let tables: Int32Array | undefined;

/** Continues the CRC-32 of zip and gzip, which begins at 0. It takes four bytes at a time, with a table for each. */
export function crc32(before: number, bytes: Uint8Array): number {
  const table = (tables ??= makeTables());
  const view = viewOf(bytes);
  let crc = ~before;
  let at = 0;
  for (const end = bytes.length - 3; at < end; at += 4) {
    crc ^= view.getInt32(at, true);
    crc =
      (table[768 + (crc & 255)] ?? 0) ^
      (table[512 + ((crc >>> 8) & 255)] ?? 0) ^
      (table[256 + ((crc >>> 16) & 255)] ?? 0) ^
      (table[crc >>> 24] ?? 0);
  }
  for (; at < bytes.length; at++) crc = (table[(crc ^ view.getUint8(at)) & 255] ?? 0) ^ (crc >>> 8);
  return ~crc >>> 0;
}

function makeTables(): Int32Array {
  return Int32Array.from({ length: 1024 }, (_, index) => {
    let crc = index & 255;
    for (let bit = 8 * (1 + (index >> 8)); bit > 0; bit--)
      crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
    return crc;
  });
}
