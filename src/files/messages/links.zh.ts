import type { Translation } from '../../i18n/messages';
import type { links as english } from './links';

/** Chinese of links.ts. */
export const links: Translation<typeof english> = {
  unknownPrefix: (start, mark) => `链接的编码以“${start}”开头，而不是“${mark}”`,
  damaged: '链接被截断或已损坏，无法解压',
  invalidCharacters: '链接含有无效字符，或已被截断',
  tooLarge: (bytes) => `链接解压后超过 ${bytes} 字节`,
};
