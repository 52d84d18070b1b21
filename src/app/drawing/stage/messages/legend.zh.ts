import type { legend as english } from './legend';
import type { Translation } from '#i18n/messages';

/** Chinese of legend.ts. */
export const legend: Translation<typeof english> = {
  ok: '绿色表示已确认。',
  warn: '琥珀色表示正在等待或存在风险。',
  bad: '红色表示失败或丢失。',
  epochs: '记录是蓝色的。需要区分 leader epoch 时，依次使用蓝色、紫色和青色。',
  committed: '实心的记录已提交。“e0”表示它的 leader epoch，“序 0”表示它的序列号。',
  uncommitted: '带斜线的记录尚未低于此副本的高水位',
  stored: '灰色表示已停止运行。灰色的记录位于停止运行的 broker 或磁盘上。',
  unflushed: '尚未刷盘的记录',
  slot: '日志末端偏移量，下一条记录写在这里',
  truncated: '刚被截断的记录',
  leader: 'Leader 副本',
  deposed: '已停止运行或尚未得知自己当选的 leader，或只是自认是 leader 的 broker',
  enclosure: '同步副本（ISR）',
  pending: '等待 controller 的 ISR 变更',
  leaderEpoch: '六边形是 broker 所知或请求所带的 leader epoch。圆圈是 broker 的编号。',
  fetch:
    '拉取请求。它从 follower 或消费者空着出发，在 leader 处等待，再把记录带回。虚线表示它已丢失。',
  watermarkResponse: '只带回高水位的拉取响应',
  flag: 'Leader 的高水位，位于计入的最短进度条的末端。Follower 的高水位是一条细线。',
  progress:
    'Leader 所知的这个 follower 的进度。下一个拉取请求到达时，进度条变长；第一次拉取之前显示“?”。',
  slowest: '这个 follower 拖住了高水位',
  outside: '高水位不等待这个 follower',
  conditions: 'Follower 加入或留在 ISR 中的三个条件。刷新据此判断时，指示灯变为实心。',
  lag: '落后时间。达到 replica.lag.time.max.ms 时圆环填满。其他圆环表示没有心跳的会话、复制或慢磁盘。',
  message: '请求，它作为响应返回',
  rejection: '接收方比较两个值，然后接受请求，或以错误拒绝它。',
  disconnected: '断开的链路。消息停在这里。',
  held: '扣留消息的链路。时钟表示消息被延迟，尖角表示只影响一个方向。',
  aside: '元数据更新或其他小消息',
  heartbeat: 'Broker 的心跳能到达 controller',
  halo: '这一步所讲的对象',
  dots: '较小的副本在 ISR 中时显示实心圆点，否则显示空心圆点。“-2”表示落后两条记录。',
  disk: '存放副本的磁盘（日志目录）',
  key: '记录的键，它决定记录写入哪个分区',
  zone: 'Broker 外围的虚线框表示它所在的可用区。',
  load: 'Broker 的负载：由它担任 leader 的分区所占的比例',
  health:
    '分区的状态：正常（✓）、副本不足（!）、写入等待（…）、拒绝写入（!!）或没有可访问的 leader（✗）。“?”留给你来预测。',
};
