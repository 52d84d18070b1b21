import type { Translation } from '#i18n/messages';
import type { pictures as english } from './pictures';

export const pictures: Translation<typeof english> = {
  dialogTitle: '当前帧的图片',
  loading: '正在绘制图片…',
  caption: '说明文字',
  dark: '深色',
  download: (format) => `下载 ${format}`,
  copy: (format) => `复制 ${format}`,
  downloaded: (name) => `已下载 ${name}。`,
  copiedImage: '已复制，可粘贴到幻灯片中。',
  copiedSource: '已复制 SVG 源码，可粘贴到绘图软件或网页中。',
  copyBlocked: '浏览器禁止访问剪贴板，请改为下载图片。',
  copyUnsupported: '复制图片需要 HTTPS；Firefox 还需要 127 或更新的版本。请改为下载 PNG。',
  failed: (reason) => `无法生成图片。请重新加载页面后再试。（${reason}）`,
  handoutLink: '将所有步骤打印为讲义',
  print: '打印',
  showAnswers: '包含答案',
  moreSteps: (count) => `显示更多步骤（还有 ${count} 个）`,
  guessFirst: '先猜一猜，再翻页。',
  playYourself: '自己动手试试',
  essay: '互动长文',
};
