/**
 * Removes from a picture whatever is not needed to draw it, such as where and by whom it was taken. The pixels are not
 * encoded again. Files are binary strings, as `atob` returns them.
 */

import { crc32 } from '@exodus/bytes/crc.js';
import { isomorphicEncode } from '@exodus/bytes/encoding-lite.js';
import { drawnSvg } from './drawn-svg';

export const WITHOUT_METADATA = { jpeg, png, webp, gif, 'svg+xml': svg } as const;

export type PictureType = keyof typeof WITHOUT_METADATA;

/** A marker is 0xff and a byte that is neither stuffing, a restart nor padding. */
const JPEG_MARKER = /\xff[\xc0-\xcf\xd8-\xfe]/g;
const EXIF_START = 'Exif\0\0';

function jpeg(file: string): string {
  let kept = file.slice(0, 2);
  const markerFrom = (at: number): number => {
    JPEG_MARKER.lastIndex = at;
    return JPEG_MARKER.exec(file)?.index ?? file.length;
  };
  // A camera may append further pictures after the end marker.
  let at = markerFrom(2);
  while (at < file.length && file[at + 1] !== '\xd9') {
    const end = at + 2 + numberAt(file, at + 2, 2);
    const [marker, content] = [file.charCodeAt(at + 1), file.slice(at + 4, end)];
    const next = markerFrom(end);
    const isOptional = marker === 0xfe || (marker >= 0xe0 && marker <= 0xef);
    const isAboutColour = /^(ICC_PROFILE\0|Adobe|JFIF\0.{7}\0\0$)/s.test(content);
    if (!isOptional) kept += file.slice(at, next);
    else if (isAboutColour && marker !== 0xfe) kept += file.slice(at, end);
    else if (content.startsWith(EXIF_START)) {
      const exif = orientationOf(content.slice(EXIF_START.length));
      if (exif !== null)
        kept += `\xff\xe1${bytesOf(2 + EXIF_START.length + exif.length, 2)}${EXIF_START}${exif}`;
    }
    at = next;
  }
  return kept + file.slice(at, at + 2);
}

const PNG_CHUNKS = /^(IHDR|PLTE|IDAT|IEND|tRNS|gAMA|cHRM|sRGB|iCCP|cICP|sBIT|acTL|fcTL|fdAT)$/;

function png(file: string): string {
  let kept = file.slice(0, 8);
  for (let at = 8, name = ''; at < file.length && name !== 'IEND';) {
    const end = at + 12 + numberAt(file, at, 4);
    name = file.slice(at + 4, at + 8);
    const exif = name === 'eXIf' ? orientationOf(file.slice(at + 8, end - 4)) : null;
    if (PNG_CHUNKS.test(name)) kept += file.slice(at, end);
    else if (exif !== null)
      kept +=
        bytesOf(exif.length, 4) + name + exif + bytesOf(crc32(isomorphicEncode(name + exif)), 4);
    at = end;
  }
  return kept;
}

const WEBP_CHUNKS = /^(VP8[ LX]|ALPH|ANIM|ANMF|ICCP)/;
const WEBP_METADATA_FLAGS = 0b1100;

/** Browsers ignore the orientation of a WebP file. */
function webp(file: string): string {
  let kept = 'WEBP';
  for (let at = 12; at < file.length;) {
    const size = numberAt(file, at + 4, 4, 'little');
    const chunk = file.slice(at, (at += 8 + size + (size % 2)));
    if (chunk.startsWith('VP8X')) {
      const flags = chunk.charCodeAt(8) & ~WEBP_METADATA_FLAGS;
      kept += chunk.slice(0, 8) + bytesOf(flags, 1) + chunk.slice(9);
    } else if (WEBP_CHUNKS.test(chunk)) kept += chunk;
  }
  return `RIFF${bytesOf(kept.length, 4, 'little')}${kept}`;
}

/** An image, the timing of one, or the number of loops. */
const GIF_BLOCKS = /^(,|!\xf9|!\xff.(NETSCAPE2|ANIMEXTS1))/s;

function gif(file: string): string {
  const paletteSize = (flags: number): number => (flags & 0x80 ? 6 << (flags & 7) : 0);
  let at = 13 + paletteSize(file.charCodeAt(10));
  let kept = file.slice(0, at);
  while (file[at] === ',' || file[at] === '!') {
    const start = at;
    at += file[at] === ',' ? 11 + paletteSize(file.charCodeAt(at + 9)) : 2;
    while (file.charCodeAt(at) > 0) at += 1 + file.charCodeAt(at);
    const block = file.slice(start, (at += 1));
    if (GIF_BLOCKS.test(block)) kept += block;
  }
  return kept + (file[at] === ';' ? ';' : file.slice(at));
}

const EMBEDDED_PICTURE = /(data:image\/[\w+]+;base64,)([\w+/=\s&#;]+)/g;
const SIGNATURES = {
  jpeg: '\xff\xd8',
  png: '\x89PNG',
  'svg+xml': '<',
  webp: 'RIFF',
  gif: 'GIF8',
} as const;

function svg(file: string): string {
  return drawnSvg(file).replaceAll(EMBEDDED_PICTURE, (url, start: string, base64: string) => {
    try {
      const picture = atob(base64.replaceAll(/&#\w+;/g, ''));
      const [type] = Object.entries(SIGNATURES).find(([, one]) => picture.startsWith(one)) ?? [];
      return type ? start + btoa(WITHOUT_METADATA[type as PictureType](picture)) : url;
    } catch {
      // It is no Base64, and so no picture.
      return url;
    }
  });
}

const ORIENTATION_TAG = 0x0112;

/** EXIF data with only the orientation, without which a photo would lie on its side. Null if the photo is upright. */
function orientationOf(exif: string): string | null {
  const read = (at: number, size: number): number =>
    numberAt(exif, at, size, exif.startsWith('II') ? 'little' : 'big');
  const directory = read(4, 4);
  const entry = Array.from({ length: read(directory, 2) }, (_, at) => directory + 2 + at * 12).find(
    (at) => read(at, 2) === ORIENTATION_TAG,
  );
  const orientation = entry === undefined ? 1 : read(entry + 8, 2);
  if (orientation < 2 || orientation > 8) return null;
  const oneShort = `\0\x03\0\0\0\x01${bytesOf(orientation, 2)}\0\0`;
  return `MM\0*\0\0\0\x08\0\x01${bytesOf(ORIENTATION_TAG, 2)}${oneShort}\0\0\0\0`;
}

type ByteOrder = 'big' | 'little';

/** Bytes beyond the file's end count as 0. */
function numberAt(file: string, at: number, size: number, order: ByteOrder = 'big'): number {
  const bytes = Array.from({ length: size }, (_, index) => file.charCodeAt(at + index) || 0);
  return (order === 'big' ? bytes : bytes.toReversed()).reduce((sum, byte) => sum * 256 + byte);
}

function bytesOf(value: number, size: number, order: ByteOrder = 'big'): string {
  const bytes = Array.from({ length: size }, (_, index) => (value >>> (8 * index)) & 0xff);
  return String.fromCharCode(...(order === 'big' ? bytes.toReversed() : bytes));
}
