import { messages, type Value } from '#i18n/messages';

/** What is wrong with a slide's picture or link. */
export const slideFile = messages('slide-file', {
  tooLarge: (size: Value, limit: Value) =>
    `the picture is ${size} KiB, and the limit is ${limit} KiB. Scale it down, or save it as JPEG or WebP`,
  tooManyPixels: (width: Value, height: Value, limit: Value) =>
    `the picture is ${width}×${height} pixels, and the limit is ${limit} on each side. Scale it down`,
  notAPicture: 'the file is not a PNG, JPEG, GIF, WebP or SVG picture. Use one of these formats',
  notEmbedded:
    'the picture must be embedded as a data URL, such as “data:image/png;base64,…”. The talk editor does that for you',
  damaged: 'the picture is damaged or incomplete. Export it again',
  noDescription: 'needs a description for screen readers',
  notALink: 'must be a URL that starts with https://, http:// or #/',
  linkTooLong: (limit: Value) =>
    `has more than ${limit} characters once encoded, which is too long for its QR code`,
});
