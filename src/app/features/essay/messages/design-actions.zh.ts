import type { Translation } from '#i18n/messages';
import type { designActions as english } from './design-actions';

export const designActions: Translation<typeof english> = {
  copyLink: '复制链接',
  openSandbox: '在沙盒中打开',
  putOnSlide: '放到幻灯片上',
  copied: '已复制这个设计的链接。',
  copyManually: '请复制此链接：',
  opening: '正在打开…',
  failed: (reason) => `无法打开这个设计。${reason}`,
};
