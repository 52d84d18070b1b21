import type { Translation } from '#i18n/messages';
import type { courseParts as english } from './course-parts';

export const courseParts: Translation<typeof english> = {
  partition: '第一部分：复制一个分区',
  cluster: '第二部分：运维集群',
};
