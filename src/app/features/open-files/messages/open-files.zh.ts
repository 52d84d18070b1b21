import type { Translation } from '../../../../i18n/messages';
import type { openFiles as english } from './open-files';

/** Chinese of open-files.ts. */
export const openFiles: Translation<typeof english> = {
  dropHint: '拖入运行、课程、讲座或 Kafka 日志',
  notLoaded: '无法加载文件读取器。请检查网络连接后重试。',
};
