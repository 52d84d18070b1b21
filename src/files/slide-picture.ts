import { imageDimensionsFromData } from 'image-dimensions';
import { SLIDE_PICTURE_BYTES_MAX, SLIDE_PICTURE_SIDE_MAX } from '../core/limits';
import { InputError } from '../core/model';
import { number } from '../i18n/format';
import { slideFile as t } from './messages/slide-file';

const BITMAP_TYPES = ['png', 'jpeg', 'gif', 'webp'];

/** Throws InputError if a file is too large for a slide. Call it before loading the file. */
export function checkPictureSize(bytes: number): void {
  if (bytes <= SLIDE_PICTURE_BYTES_MAX) return;
  const inKiB = (size: number): string => number(Math.ceil(size / 1024));
  throw new InputError('picture', t().tooLarge(inKiB(bytes), inKiB(SLIDE_PICTURE_BYTES_MAX)));
}

/** A picture file as a data URL. Throws InputError. */
export function pictureDataOf(bytes: Uint8Array): string {
  const prefix = prefixOf(bytes);
  return prefix + btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
}

/** Checks a data URL from a file, and returns it without line breaks and with its true type. Throws InputError. */
export function readPictureData(url: string): string {
  const [prefix] = /^\s*data:[^,]{0,100};base64,/i.exec(url) ?? [];
  if (prefix === undefined) throw new InputError('picture', t().notEmbedded);
  const base64 = url.slice(prefix.length).replaceAll(/\s/g, '');
  return prefixOf(bytesOf(base64)) + base64;
}

function bytesOf(base64: string): Uint8Array {
  try {
    const binary = atob(base64);
    return new Uint8Array(binary.length).map((_, at) => binary.charCodeAt(at));
  } catch {
    throw new InputError('picture', t().damaged);
  }
}

/** The start of a picture's data URL. The content decides the type, because a file's name may be wrong. */
function prefixOf(bytes: Uint8Array): string {
  checkPictureSize(bytes.length);
  if (isSvg(bytes)) return 'data:image/svg+xml;base64,';
  const image = imageDimensionsFromData(bytes);
  if (image === undefined || !BITMAP_TYPES.includes(image.type)) {
    throw new InputError('picture', t().notAPicture);
  }
  const { width, height, type } = image;
  if (Math.max(width, height) > SLIDE_PICTURE_SIDE_MAX) {
    throw new InputError('picture', t().tooManyPixels(width, height, SLIDE_PICTURE_SIDE_MAX));
  }
  return `data:image/${type};base64,`;
}

/** In an `img` element, an SVG file runs no script and loads nothing. */
function isSvg(bytes: Uint8Array): boolean {
  const start = new TextDecoder().decode(bytes.subarray(0, 8192)).trimStart();
  return start.startsWith('<') && /<(\w+)[\s>]/.exec(start)?.[1] === 'svg';
}
