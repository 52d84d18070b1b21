import type { Translation } from '#i18n/messages';
import type { share as english } from './share';

/** Chinese of share.ts. */
export const share: Translation<typeof english> = {
  linkCopied: '已复制这一帧的链接。',
  lessonLinkCopied: '已复制这节课开头的链接。',
  longLink: '有些应用会截断这么长的链接，用文件更稳妥。',
  embed: '嵌入…',
  runTooLarge: '这个运行太大，放不进链接。请改用文件发送。',
  lessonTooLarge: '这节课太大，放不进链接。请改用文件发送。',
  comparisonTooLarge: '对比中有一个运行太大，放不进链接。请在“我的运行”中把它存为文件。',
  saveAsFile: '存为文件',
  dialogTitle: '分享',
  linkLabel: '这一帧的链接',
  copy: '复制',
  copied: '已复制。',
  copyFailed: '浏览器禁止访问剪贴板。链接已选中，请手动复制。',
};
