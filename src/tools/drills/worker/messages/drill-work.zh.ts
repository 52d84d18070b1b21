import type { Translation } from '#i18n/messages';
import type { drillWork as english } from './drill-work';

export const drillWork: Translation<typeof english> = {
  unknownDrill: (id) => `没有“${id}”这个演练。请从演练列表中选择`,
  replaying: '正在重放演练…',
  grading: (number, count) => `正在批改第 ${number} 份作业，共 ${count} 份…`,
  noLinks: '文本中没有提交链接。这种链接包含 #/submission/',
  tooManyLinks: (most) => `每次最多批改 ${most} 个链接或 20 MB 文本`,
};
