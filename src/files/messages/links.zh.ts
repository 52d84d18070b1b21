import type { Translation } from '#i18n/messages';
import type { links as english } from './links';

/** Chinese of links.ts. */
export const links: Translation<typeof english> = {
  unknownPrefix: (start, mark) => `链接的编码以“${start}”开头，而不是“${mark}”`,
  damaged: '链接被截断或已损坏，无法解压',
  invalidCharacters: '链接含有无效字符，或已被截断',
  tooLarge: (bytes) => `链接解压后超过 ${bytes} 字节`,

  cutShort: '这个链接不完整，缺少结尾。请重新复制整个链接，或请发送者提供文件。',
  altered: '这个链接在传递途中被改动，无法读取。请重新复制，或请发送者提供文件。',
  newer: '这个链接由更新版本的 isrscope 生成。请先更新 isrscope，再打开链接。',
  oversized: '这个链接的数据量超出了上限。请让发送者提供文件。',
  unreadable: (cause) => `这个版本的 isrscope 无法重放此链接：${cause}。链接可能来自更新的版本。`,
  differentResult:
    '这个版本的 isrscope 算出的结果与发送者看到的不同：日志、leader、leader epoch、ISR 或高水位有差异。',
};
