import { joined } from '#i18n/characters';
import type { Translation } from '#i18n/messages';
import type { whatIfQuestions as english } from './what-if-questions';

export const whatIfQuestions: Translation<typeof english> = {
  cluster: '集群',
  controller: 'controller 仲裁',
  ofFaults: (faults) => joined('如果', faults, '，会怎样？'),
  ofSettings: (settings) => `如果当时用的是 ${settings}，会怎样？`,
  ofBoth: (faults, settings) => joined(`使用 ${settings} 时，如果`, faults, '，会怎样？'),
  andThen: (first, next) => joined(first, '，然后', next),
  crash: (target) => joined(target, '崩溃'),
  shutdown: (target) => joined(target, '正常关闭'),
  pause: (target) => joined(target, '卡死'),
  isolation: (target) => joined(target, '与集群隔离'),
  leaderLink: (target) => joined(target, '连不上 leader'),
  zone: (target) => joined(target, '所在的可用区故障'),
  slowDisk: (target) => joined(target, '的磁盘非常慢'),
  fullDisk: (target) => joined(target, '的磁盘写满'),
  failedDisk: (target) => joined(target, '的磁盘故障'),
  emptyDisk: (target) => joined(target, '带着空磁盘重启'),
  promotion: (target) => joined(target, '被提升为 leader'),
  removal: (target) => joined(target, '被移出 ISR'),
  recovery: (target) => joined(target, '恢复'),
  reconnect: (target) => joined(target, '的网络恢复'),
  repairLogDir: (target) => joined(target, '的磁盘修好'),
  rejoin: (target) => joined(target, '重新加入'),
};
