import type { Translation } from '#i18n/messages';
import type { yourCluster as english } from './your-cluster';

export const yourCluster: Translation<typeof english> = {
  lead: '带上你自己的配置、日志或错误。它们只留在这个浏览器里。',
};
