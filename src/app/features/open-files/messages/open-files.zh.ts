import type { Translation } from '#i18n/messages';
import type { openFiles as english } from './open-files';

/** Chinese of open-files.ts. */
export const openFiles: Translation<typeof english> = {
  dropHint: '拖入运行、课程、讲座、保存的成果或 Kafka 日志',
  notLoaded: '无法加载文件读取器。网站可能已更新，也可能是网络已断开。请重新加载页面。',
};
