import { messages, type Value } from '../../i18n/messages';

/** Why a link that carries a file cannot be opened. */
export const links = messages('links', {
  unknownPrefix: (start: Value, mark: Value) =>
    `the link’s code starts with “${start}” instead of “${mark}”`,
  damaged: 'the link is incomplete or damaged, and cannot be decompressed',
  invalidCharacters: 'the link contains invalid characters or is incomplete',
  tooLarge: (bytes: Value) => `the link decompresses to more than ${bytes} bytes`,
});
