import type { legend as english } from './legend';
import type { Translation } from '../../../../i18n/messages';

/** Chinese of legend.ts. */
export const legend: Translation<typeof english> = {
  ok: '绿色表示已确认。',
  warn: '琥珀色表示正在等待或存在风险。',
  bad: '红色表示失败或丢失。',
  epochs: '记录是蓝色的。需要区分 leader epoch 时，依次使用蓝色、紫色和青色。',
  committed: '实心的记录已提交。“e0”表示它的 leader epoch，“序 0”表示它的序列号。',
  uncommitted: '带斜线的记录尚未低于此副本的高水位',
  stored: '浅色的记录位于已停止运行或与这一步无关的 broker 上',
  unflushed: '尚未刷盘的记录',
  slot: '日志末端偏移量，下一条记录写在这里',
  truncated: '刚被截断的记录',
  leader: 'Leader 副本',
  deposed: '已停止运行或尚未得知自己当选的 leader，或只是自认是 leader 的 broker',
  enclosure: '同步副本（ISR）',
  pending: '等待 controller 的 ISR 变更',
  flag: 'Leader 的高水位。Follower 的高水位是一条细线。',
  pin: 'Leader 所知的这个 follower 的拉取位置',
  waitingPin: 'Follower 的拉取正在等待新记录',
  slowestPin: '这个 follower 拖住了高水位',
  outsidePin: '这个 follower 不在 ISR 中',
  lag: '落后时间。达到 replica.lag.time.max.ms 时圆环填满。其他圆环表示复制或慢磁盘的进度。',
  message: '在途或刚到达的消息',
  rejection: '被拒绝的请求',
  disconnected: '断开的链路，位于虚线的两端之间',
  held: '扣留消息的链路。时钟表示消息被延迟。',
  aside: '与这一步无关的消息，例如元数据更新',
  dots: '较小的副本在 ISR 中时显示实心圆点，否则显示空心圆点。“-2”表示落后两条记录。',
  disk: '存放副本的磁盘（日志目录）',
  key: '记录的键，它决定记录写入哪个分区',
  zone: 'Broker 背后的色带表示它所在的可用区。',
  load: 'Broker 的负载：由它担任 leader 的分区所占的比例',
  health:
    '分区的状态：正常（✓）、副本不足（!）、写入等待（…）、拒绝写入（!!）或没有可访问的 leader（✗）。“?”留给你来预测。',
};
