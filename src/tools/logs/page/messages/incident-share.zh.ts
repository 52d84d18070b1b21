import type { Translation } from '#i18n/messages';
import type { incidentShare as english } from './incident-share';

/** Chinese of incident-share.ts. */
export const incidentShare: Translation<typeof english> = {
  title: (count, size) => (size === 1 ? '分享这个分区' : `分享 ${count} 个分区`),
  contents:
    '链接或文件包含主题名、broker id、可用区名称、epoch、偏移量、时间和副本复制配置。仅由客户端记录的错误不包含在内。',
  neverContains: '它不包含日志行、文件名、目录或主机名。',
  replaceNames: '替换主题名和可用区名称',
  otherTopics: (count) => `另有 ${count} 个主题，它们会得到带编号的名称。`,
  copyButton: '复制链接',
  downloadButton: '下载文件',
  linkName: '链接',
  linkCopied: '链接已复制。',
  longLinkCopied: (length) =>
    `链接已复制。它有 ${length} 个字符，有些程序会截短这样的链接，因此用文件更稳妥。`,
  copyByHand: '浏览器不允许复制。请手动复制下面的链接。',
  downloaded: '文件已下载。把它拖到 isrscope 的任意页面即可打开。',
  tooLargeForLink: '内容太多，无法放进链接。请下载文件，或先通过搜索减少分区。',
  tooLargeForFile: '内容太多，无法放进一个文件。请先通过搜索减少分区。',
};
