import type { Translation } from '#i18n/messages';
import type { conditions as english } from './conditions';

export const conditions: Translation<typeof english> = {
  close: '足够接近',
  recent: '最近拉取过',
  committed: '有已提交的记录',
  closeShort: '接近',
  recentShort: '及时',
  committedShort: '已提交',
  lag: (records) => `滞后 ${records}`,
  described: (broker, name, numbers) => `Broker ${broker}。${name}：${numbers}`,
  met: '是',
  unmet: '否',
  open: '尚未判断',
  captured: (record, brokers) => `为${record}捕获了 {${brokers}}`,
  waitsFor: (brokers) => `等待 ${brokers}`,
  awaitsRefresh: '等待刷新',
  closeFailed: '已移除：落后太多',
  recentFailed: '已移除：最近未拉取',
  committedFailed: '已移除：LEO 低于 HW',
  promoted: '因提升 leader 而移除',
};
