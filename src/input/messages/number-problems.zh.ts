import type { Translation } from '#i18n/messages';
import type { numberProblems as english } from './number-problems';

export const numberProblems: Translation<typeof english> = {
  notWhole: (text) => `“${text}”不是整数`,
  tooLarge: (text) => `${text} 太大`,
  belowMinimum: (value, least) => `${value} 小于 ${least}`,
  aboveMaximum: (limitMs, max) => `${limitMs} 超过了一条命令最多能经过的 ${max}`,
};
