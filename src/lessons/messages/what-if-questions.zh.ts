import type { Translation } from '../../i18n/messages';
import type { whatIfQuestions as english } from './what-if-questions';

const spaced = (target: string): string => (/\w/.test(target) ? ` ${target} ` : target);

export const whatIfQuestions: Translation<typeof english> = {
  cluster: '集群',
  crash: (target) => `如果${spaced(target)}崩溃，会怎样？`,
  shutdown: (target) => `如果${spaced(target)}正常关闭，会怎样？`,
  pause: (target) => `如果${spaced(target)}卡死，会怎样？`,
  isolation: (target) => `如果${spaced(target)}与集群隔离，会怎样？`,
  leaderLink: (target) => `如果${spaced(target)}连不上 leader，会怎样？`,
  zone: (target) => `如果${spaced(target)}所在的可用区故障，会怎样？`,
  slowDisk: (target) => `如果${spaced(target)}的磁盘非常慢，会怎样？`,
  fullDisk: (target) => `如果${spaced(target)}的磁盘写满，会怎样？`,
  failedDisk: (target) => `如果${spaced(target)}的磁盘故障，会怎样？`,
  emptyDisk: (target) => `如果${spaced(target)}带着空磁盘重启，会怎样？`,
  promotion: (target) => `如果${spaced(target)}被提升为 leader，会怎样？`,
  removal: (target) => `如果${spaced(target)}被移出 ISR，会怎样？`,
  recovery: (target) => `如果${spaced(target)}恢复，会怎样？`,
};
