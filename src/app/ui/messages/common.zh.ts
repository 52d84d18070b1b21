import type { Translation } from '#i18n/messages';
import type { common as english } from './common';

export const common: Translation<typeof english> = {
  chunkLoadFailed: '页面的一部分没能加载。网站可能已更新，也可能是网络已断开。请重新加载页面。',
  reload: '重新加载',
  restOnceYouPredict: '先回答舞台下方的问题，再看后面的内容。',
  cancel: '取消',
  close: '关闭',
  legend: '图例',
  endOfStepLabel: '到这一步结束时：',
};
