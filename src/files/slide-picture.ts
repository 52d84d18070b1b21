import { imageDimensionsFromData } from 'image-dimensions';
import { PHOTO_SIDE_MAX, SLIDE_PICTURE_BYTES_MAX, SLIDE_PICTURE_SIDE_MAX } from '#core/limits';
import { InputError } from '#core/model';
import { number } from '#i18n/format';
import t from '#texts/slide-file';

const BITMAP_TYPES = ['png', 'jpeg', 'gif', 'webp'];

/** Throws InputError if a file is too large for a slide. Call it before loading the file. */
export function checkPictureSize(bytes: number, most = SLIDE_PICTURE_BYTES_MAX): void {
  if (bytes <= most) return;
  const inKiB = (size: number): string => number(Math.ceil(size / 1024));
  throw new InputError('picture', t().tooLarge(inKiB(bytes), inKiB(most)));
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
    // A loop is several times faster than `map`, and a work file can hold dozens of pictures.
    const bytes = new Uint8Array(binary.length);
    for (let at = 0; at < binary.length; at += 1) bytes[at] = binary.charCodeAt(at);
    return bytes;
  } catch {
    throw new InputError('picture', t().damaged);
  }
}

/** The start of a picture's data URL. The content decides the type, because a file's name may be wrong. */
function prefixOf(bytes: Uint8Array): string {
  checkPictureSize(bytes.length);
  if (isSvg(bytes)) return 'data:image/svg+xml;base64,';
  return `data:image/${bitmapIn(bytes, SLIDE_PICTURE_SIDE_MAX).type};base64,`;
}

/** Whether a picture is too large for a slide, or may tell where and by whom it was taken. Throws InputError. */
export function needsRedrawing(bytes: Uint8Array): boolean {
  if (isSvg(bytes)) return false;
  const { width, height, type } = bitmapIn(bytes, PHOTO_SIDE_MAX);
  // A canvas would keep only the first frame of an animation.
  if (type === 'gif') return false;
  return (
    type === 'jpeg' ||
    bytes.length > SLIDE_PICTURE_BYTES_MAX ||
    Math.max(width, height) > SLIDE_PICTURE_SIDE_MAX ||
    /eXIf|EXIF|XMP |tEXt|[iz]TXt/.test(new TextDecoder('latin1').decode(bytes))
  );
}

function bitmapIn(
  bytes: Uint8Array,
  mostPixels: number,
): { width: number; height: number; type: string } {
  const image = imageDimensionsFromData(bytes);
  if (image === undefined || !BITMAP_TYPES.includes(image.type)) {
    throw new InputError('picture', t().notAPicture);
  }
  const { width, height } = image;
  if (Math.max(width, height) > mostPixels) {
    throw new InputError('picture', t().tooManyPixels(width, height, mostPixels));
  }
  return image;
}

/** In an `img` element, an SVG file runs no script and loads nothing. */
function isSvg(bytes: Uint8Array): boolean {
  const start = new TextDecoder().decode(bytes.subarray(0, 8192)).trimStart();
  return start.startsWith('<') && /<(\w+)[\s>]/.exec(start)?.[1] === 'svg';
}
