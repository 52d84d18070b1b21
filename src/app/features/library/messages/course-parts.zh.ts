import type { Translation } from '../../../../i18n/messages';
import type { courseParts as english } from './course-parts';

export const courseParts: Translation<typeof english> = {
  part1: '第一部分：复制一个分区',
  part2: '第二部分：运维集群',
};
