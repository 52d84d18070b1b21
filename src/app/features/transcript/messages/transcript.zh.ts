import type { Translation } from '#i18n/messages';
import type { transcript as english } from './transcript';

export const transcript: Translation<typeof english> = {
  copied: (lines) => `已复制 ${lines} 行。`,
  copyFailed: '浏览器不允许本页复制：请选中文字，或打印。',
  noRun: '没有打开的运行。',
  summary: (model, frames) => `（${model}，${frames} 帧）。点击帧号可打开该帧。`,
  copyAsText: '复制为文本',
  print: '打印',
  frame: (index) => `第 ${index} 帧`,
  moreFrames: (more) => `还有 ${more} 帧`,
};
