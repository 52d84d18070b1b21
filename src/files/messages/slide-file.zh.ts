import type { Translation } from '#i18n/messages';
import type { slideFile as english } from './slide-file';

export const slideFile: Translation<typeof english> = {
  tooLarge: (size, limit) =>
    `图片有 ${size} KiB，上限是 ${limit} KiB。请缩小图片，或另存为 JPEG 或 WebP`,
  tooManyPixels: (width, height, limit) =>
    `图片为 ${width}×${height} 像素，每边的上限是 ${limit}。请缩小图片`,
  notAPicture: '该文件不是 PNG、JPEG、GIF、WebP 或 SVG 图片。请使用其中一种格式',
  notEmbedded:
    '图片必须以 data URL 的形式嵌入，例如“data:image/png;base64,…”。讲座编辑器可以替你完成',
  damaged: '图片已损坏或不完整。请重新导出',
  noDescription: '需要一段供屏幕阅读器朗读的描述',
  notALink: '必须是以 https://、http:// 或 #/ 开头的 URL',
  linkTooLong: (limit) => `编码后超过 ${limit} 个字符，对二维码来说太长`,
};
