import type { Translation } from '#i18n/messages';
import type { drillSlide as english } from './drill-slide';

export const drillSlide: Translation<typeof english> = {
  drillHeading: '轮到你值班了',
  drillTask: '请扫码。出了什么问题？在哪个 broker 上？',
  drillAlert: (metric) => `告警：${metric} > 0`,
  drillNote: (minutes) =>
    `让大家两人一组排查 ${minutes} 分钟，然后投票。如果不能用手机，就点击链接，大家一起排查。`,
  drillAnswer: (clue) => `答案：${clue}`,
  drillCommands: (commands) => `在终端中修复：${commands}`,
};
