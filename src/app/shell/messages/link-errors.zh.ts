import type { Translation } from '#i18n/messages';
import type { linkErrors as english } from './link-errors';

export const linkErrors: Translation<typeof english> = {
  invalid: (cause) => `这个链接无效：${cause}。`,
  invalidPosition: (position) => `这个链接以“${position}”结尾，但它不是本页中的位置。`,
  openedWithoutPosition: '已忽略它并打开本页。',
  wrongModel: (modelId) => `“${modelId}”不是这个场景的模型。`,
  shownWithModel: (title) => `已改用 ${title} 显示。`,
  openedAtStart: '已改为打开这个场景的开头。',
  openedInstead: (title) => `已改为打开“${title}”。你可以在“学习”页面选择其他场景。`,
  runIsElsewhere: '这个网址只在创建该运行的浏览器里有效，运行被删除后即失效。',
  askForSharedLink: '请让发送者用“分享”按钮生成链接。',
};
