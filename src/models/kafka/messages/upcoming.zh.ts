import type { upcoming as english } from './upcoming';
import type { Translation } from '#i18n/messages';

/** Chinese of upcoming.ts. */
export const upcoming: Translation<typeof english> = {
  register: (who) => `${who} 请求 controller 注册它`,
  unfence: (who) => `${who} 就绪，请求 controller 解除对它的隔离`,
  heartbeat: (who) => `${who} 发送心跳`,
  fetch: (who, leader) => `${who} 向 broker ${leader} 拉取`,
  fetchTimeout: (who) => `${who} 放弃它的拉取，若那时还没有响应`,
  longPoll: (who) => `若那时仍有拉取在等待，${who} 响应它，没有新记录`,
  produceTimeout: (who) => `若那时仍有写入请求在等待，${who} 以 REQUEST_TIMED_OUT 响应`,
  alterPartitionRetry: (who) => `${who} 再次向 controller 申请它的 ISR，若那时还没有响应`,
  isrCheckNotLeader: (broker) => `broker ${broker} 查找要移出 ISR 的 follower：它不是 leader`,
  isrCheckNoChange: (broker) => `broker ${broker} 查找要移出 ISR 的 follower：照目前看没有`,
  isrCheck: (broker, out) => `broker ${broker} 查找要移出 ISR 的 follower：照目前看是 ${out}`,
  checkpoint: (who, highWatermark) => `${who} 把高水位 ${highWatermark} 写入磁盘`,
  retentionCheck: (who) => `${who} 检查它的日志段是否过期`,
  deleteRecordsTimeout: (who) => `若 DeleteRecords 那时仍在等待，${who} 让它超时`,
  sessionCheck: 'controller 查找过期的会话',
  sessionCheckFences: (over) => `controller 查找过期的会话，并隔离 ${over}`,
  preferred: 'controller 检查首选副本是否为 leader',
  preferredExpected: (broker) => `controller 预计会把 leader 交还给首选副本 broker ${broker}`,
  unclean: 'controller 检查是否允许并需要 unclean 选举',
  uncleanExpected: 'controller 检查是否允许并需要 unclean 选举：照目前看是',
  logDirFailure: (who) => `${who} 处理 I/O 错误`,
  logDirReportTimeout: (who) => `除非 controller 先确认它的日志目录离线，否则 ${who} 将关闭`,
  slowIo: (who) => `${who} 完成慢磁盘上的一次操作`,
};
