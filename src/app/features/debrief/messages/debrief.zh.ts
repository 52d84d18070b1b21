import type { Translation } from '#i18n/messages';
import type { debrief as english } from './debrief';

export const debrief: Translation<typeof english> = {
  region: '复盘',
  stepsName: '原因及其后果，每条都可跳到对应时刻',
  cause: '原因',
  keepPlaying: '继续播放',
  earlier: '上一例',
  compareWith: (setting) => `与 ${setting} 对比`,
  findingCauses: '正在逐个去掉故障并重放…',
  checking: '正在尝试其他设置…',
  caseOf: (number, count) => `共发生 ${count} 次，这是第 ${number} 次`,

  details: '详细经过',
};
