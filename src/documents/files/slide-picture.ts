import { imageDimensionsFromData } from 'image-dimensions';
import { PHOTO_SIDE_MAX, SLIDE_PICTURE_BYTES_MAX, SLIDE_PICTURE_SIDE_MAX } from '#base/limits';
import { InputError } from '#base/input/input-error';
import { number } from '#base/i18n/format';
import t from '#texts/slide-file';
import { WITHOUT_METADATA, type PictureType } from './picture-metadata';

const BITMAP_TYPES = ['png', 'jpeg', 'gif', 'webp'] as const;

/** Throws InputError if a file is too large for a slide. Call it before loading the file. */
export function checkPictureSize(bytes: number, most = SLIDE_PICTURE_BYTES_MAX): void {
  if (bytes <= most) return;
  const inKiB = (size: number): string => number(Math.ceil(size / 1024));
  throw new InputError('picture', t().tooLarge(inKiB(bytes), inKiB(most)));
}

/** A picture file as a data URL without metadata. Throws InputError. */
export function pictureDataOf(bytes: Uint8Array): string {
  return dataUrlOf(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
}

/**
 * Checks a data URL from a file, a link or storage, and returns it with its true type and without metadata. Every picture of a
 * talk is read here, so no export can pass metadata on. Throws InputError.
 */
export function readPictureData(url: string): string {
  const [prefix] = /^\s*data:[^,]{0,100};base64,/i.exec(url) ?? [];
  if (prefix === undefined) throw new InputError('picture', t().notEmbedded);
  return dataUrlOf(decoded(url.slice(prefix.length).replaceAll(/\s/g, '')));
}

function decoded(base64: string): string {
  try {
    return atob(base64);
  } catch {
    throw new InputError('picture', t().damaged);
  }
}

/** The content decides the type, because a file's name may be wrong. */
function dataUrlOf(binary: string): string {
  checkPictureSize(binary.length);
  // A loop is several times faster than `map`, and a work file can hold dozens of pictures.
  const bytes = new Uint8Array(binary.length);
  for (let at = 0; at < binary.length; at += 1) bytes[at] = binary.charCodeAt(at);
  const type = isSvg(bytes) ? 'svg+xml' : bitmapIn(bytes, SLIDE_PICTURE_SIDE_MAX).type;
  try {
    return `data:image/${type};base64,${btoa(WITHOUT_METADATA[type](binary))}`;
  } catch (error) {
    // The elements of an SVG file can be nested deeper than the stack.
    throw error instanceof RangeError ? new InputError('picture', t().damaged) : error;
  }
}

/** Whether a picture is a photo, which is scaled down, or is too large for a slide. Throws InputError. */
export function needsRedrawing(bytes: Uint8Array): boolean {
  if (isSvg(bytes)) return false;
  const { width, height, type } = bitmapIn(bytes, PHOTO_SIDE_MAX);
  // A canvas would keep only the first frame of an animation.
  if (type === 'gif') return false;
  return (
    type === 'jpeg' ||
    bytes.length > SLIDE_PICTURE_BYTES_MAX ||
    Math.max(width, height) > SLIDE_PICTURE_SIDE_MAX
  );
}

function bitmapIn(
  bytes: Uint8Array,
  mostPixels: number,
): { width: number; height: number; type: PictureType } {
  const image = imageDimensionsFromData(bytes);
  const type = BITMAP_TYPES.find((each) => each === image?.type);
  if (image === undefined || type === undefined) {
    throw new InputError('picture', t().notAPicture);
  }
  const { width, height } = image;
  if (Math.max(width, height) > mostPixels) {
    throw new InputError('picture', t().tooManyPixels(width, height, mostPixels));
  }
  return { width, height, type };
}

/** In an `img` element, an SVG file runs no script and loads nothing. */
function isSvg(bytes: Uint8Array): boolean {
  const start = new TextDecoder().decode(bytes.subarray(0, 8192)).trimStart();
  return start.startsWith('<') && /<(\w+)[\s>]/.exec(start)?.[1] === 'svg';
}
