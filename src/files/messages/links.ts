import { messages, type Value } from '#i18n/messages';

/** Why a link that carries a file cannot be opened. */
export const links = messages('links', {
  unknownPrefix: (start: Value, mark: Value) =>
    `the link’s code starts with “${start}” instead of “${mark}”`,
  damaged: 'the link is incomplete or damaged, and cannot be decompressed',
  invalidCharacters: 'the link contains invalid characters or is incomplete',
  tooLarge: (bytes: Value) => `the link decompresses to more than ${bytes} bytes`,

  cutShort:
    'This link is incomplete: its end is missing. Copy the whole link again, or ask the sender for a file.',
  altered:
    'This link was changed on its way and cannot be read. Copy it again, or ask the sender for a file.',
  newer:
    'This link was made by a newer version of isrscope. Update isrscope, then open the link again.',
  oversized: 'This link holds more data than a link may. Ask the sender for a file.',
  unreadable: (cause: Value) =>
    `This version of isrscope cannot replay this link: ${cause}. The link may come from a newer version.`,
  differentResult:
    'This version of isrscope computes a different result than the sender saw. The logs, leader, leader epoch, ISR or high watermark differ.',
});
