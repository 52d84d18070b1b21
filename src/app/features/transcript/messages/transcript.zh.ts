import type { Translation } from '../../../../i18n/messages';
import type { transcript as english } from './transcript';

export const transcript: Translation<typeof english> = {
  linesWereCopied: (lines) => `已复制 ${lines} 行。`,
  theBrowserDoesNot: '浏览器不允许本页复制：请选中文字，或打印。',
  noRunIsOpen: '没有打开的运行。',
  framesTheFramesNumber: (title, frames) => `，${title}，${frames} 帧。帧号可以跳转到该帧。`,
  copyAsText: '复制为文本',
  print: '打印',
  frame: (index) => `第 ${index} 帧`,
  moreFrames: (more) => `还有 ${more} 帧`,
};
