import type { clusterSentence as english } from './cluster-sentence';
import type { Translation } from '#i18n/messages';

/** Chinese of cluster-sentence.ts. */
export const clusterSentence: Translation<typeof english> = {
  advancedByLeaderAlone: (leader, from, to) =>
    `broker ${leader} 把高水位从 ${from} 推进到 ${to}。它是 ISR 的唯一成员。`,
  advancedByIsr: (leader, from, to, isr) =>
    `broker ${leader} 把高水位从 ${from} 推进到 ${to}。ISR ${isr} 的所有副本都已到达该偏移量。`,
  advancedOnStaleView: (leader, from, to, isr) =>
    `broker ${leader} 把高水位从 ${from} 推进到 ${to}。它误以为 ${isr} 都已到达该偏移量。`,
  advancedByUnconfirmedIsr: (leader, from, to, isr) =>
    `broker ${leader} 把高水位从 ${from} 推进到 ${to}。它已在使用 controller 尚未确认的 ISR ${isr}。`,
  advancedByMaximalIsr: (leader, from, to, isr) =>
    `broker ${leader} 把高水位从 ${from} 推进到 ${to}。最大 ISR ${isr}（包括正在加入的 follower）都已到达该偏移量。`,
  crashes: (name) => `${name} 崩溃。`,
  quorumCrashes:
    '整个 controller 仲裁崩溃。如果只有活跃 controller 崩溃，备用 controller 会在几秒内接替。',
  crashesAndLoses: (name, from) => `${name} 崩溃，它从偏移量 ${from} 起的记录还没有落盘。`,
  paused: (name) => `${name} 暂停。收到的消息会排队，直到它恢复。`,
  resumes: (name) => `${name} 恢复运行，对暂停期间发生的事一无所知。`,
  starts: (name) => `${name} 启动。`,
  brokerStarts: (name) => `${name} 启动；就绪后它会请求 controller 注册它。`,
  shutdownRequested: (name) => `${name} 请求 controller 允许它关闭。`,
  stops: (name) => `${name} 正常停止，写下高水位和正常关闭标记。`,
  stopsWithoutMarker: (name) => `${name} 停止。它无法在每个日志目录中写下正常关闭标记。`,
  losesLog: (name) => `${name} 在停机期间丢失了这个分区的目录。`,
  losesCleanFile: (name) => `${name} 丢失了正常关闭标记：它上次的关闭看起来会像一次崩溃。`,
  registered: (broker, epoch) =>
    `controller 以 broker epoch ${epoch} 注册 broker ${broker}。该 broker 就绪之前保持隔离状态。`,
  fencedToStop: (broker) => `controller 隔离 broker ${broker}：它已不领导任何分区，可以停止。`,
  fenced: (broker) => `controller 把 broker ${broker} 标记为被隔离。`,
  fencedRule: '它既不能当 leader，也不能加入 ISR。',
  unfenced: (broker) => `controller 解除对 broker ${broker} 的隔离。`,
  unfencedRule: '它又可以当 leader、加入 ISR。',
  shuttingDown: (broker) => `controller 把 broker ${broker} 标记为正在关闭。`,
  shuttingDownRule: '它不能再当 leader，也不能加入 ISR。',
  unregistered: (broker) => `controller 把 broker ${broker} 从它的 broker 列表中删除。`,
  previousSessionActive: '它上次启动的会话还没有过期',
  registrationRejected: (broker, reason, retry) =>
    `controller 还不注册 broker ${broker}：${reason}。它会在 ${retry} 后再次请求。`,
  configChanges: (name, from, to) => `controller 把 ${name} 从 ${from} 改为 ${to}。`,
  configApplied: (broker, name, to, from) =>
    `broker ${broker} 采用 ${name} ${to}，不再是 ${from}。`,
  linkHeld: (from, to) => `从 ${from} 到 ${to} 的链路暂扣所有消息。`,
  messageSent: (kind, from, to) => `从 ${from} 到 ${to} 的 ${kind}在途。`,
  messageArrives: (kind, from, to) => `从 ${from} 到 ${to} 的 ${kind}现在到达。`,
  messageLost: (kind, from, to) => `从 ${from} 到 ${to} 的 ${kind}丢失。`,
  messageDelayed: (kind, from, to, delay) =>
    `从 ${from} 到 ${to} 的 ${kind}改为在 ${delay} 后到达。`,
  messageBlocked: (kind, from, to) =>
    `从 ${from} 到 ${to} 的 ${kind}必须等待。同一连接上更早的消息尚未到达，而 TCP 按顺序交付。`,
  messageUndeliverable: (kind, from, to) =>
    `从 ${from} 到 ${to} 的 ${kind}无法送达。同一连接上更早的消息已丢失，而 TCP 按顺序交付。`,
  messageHeld: (kind, from, to) => `从 ${from} 到 ${to} 的 ${kind}被扣住。`,
  heartbeat: (name) => `${name} 发送心跳。`,
  heartbeatAnswered: (name) => `${name} 响应心跳。`,
  fetchSent: (name) => `${name} 发送拉取。`,
  fetchParked: (name) => `${name} 让一次拉取等待：没有新记录可给。`,
  fetchAnsweredEmpty: (name) => `${name} 响应一次拉取，不带记录。`,
  fetchFailedAgain: (name) => `${name} 再次连接不上它的 leader。`,
  fetchedNothing: (name) => `${name} 得知没有可拉取的记录。`,
  staleReply: (name) => `${name} 忽略一个过时的响应。`,
  metadataApplied: (name) => `${name} 应用元数据，它的角色不变。`,
  isrChecked: (name) => `${name} 执行 ISR 检查，不申请任何改动。`,
  sessionsChecked: (name) => `${name} 检查会话，没有过期的。`,
  checkpointWritten: (name) => `${name} 把高水位写入磁盘。`,
  registrationSent: (name) => `${name} 请求注册。`,
  becameLeader: (broker, epoch, start, highWatermark) =>
    `broker ${broker} 得知自己在 epoch ${epoch} 中是 leader，该 epoch 从偏移量 ${start} 开始；它保留自己的日志${
      highWatermark === null ? '' : `和高水位 ${highWatermark}`
    }。`,
  linkDisconnected: (from, to) => `从 ${from} 到 ${to} 的链路断开。`,
  isolated: (node) => `${node} 与集群的其余节点断开，与客户端的连接不受影响。`,
  isolatedToo: (node) => `${node} 与集群的其余部分断开。`,
  disconnected: (node, peer) => `${node} 与 ${peer} 之间双向断开。`,
  messagesWait: '消息会一直等到中断结束，除非先超时。',
  reconnected: (node, peer) => `${node} 与 ${peer} 重新连通。`,
  allReconnected: (node) => `${node} 的所有连接都已恢复。`,
  restoredWhileDown: (node, peer) => `${node} 仍未运行，但它与 ${peer} 之间的网络链路已恢复。`,
  allRestoredWhileDown: (node) => `${node} 仍未运行，但它的网络链路已恢复。`,
  messagesInFlightLost: (lost) => `在途的 ${lost} 条消息丢失。`,
  linkOpen: (from, to, delay) =>
    `从 ${from} 到 ${to} 的链路畅通${delay === null ? '' : `，耗时 ${delay}`}。`,
  becameFollower: (broker, leader, epoch) =>
    `broker ${broker} 在 leader epoch ${epoch} 中开始跟随 broker ${leader}。`,
  learnsOfLeader: (broker, leader, epoch) =>
    `broker ${broker} 得知 epoch ${epoch} 的 leader 是 broker ${leader}，但不拉取。`,
  learnsOfNoLeader: (broker, epoch) => `broker ${broker} 得知分区在 epoch ${epoch} 中没有 leader。`,
  stepsDown: '它不再担任 leader。',
  logDirOffline: (broker) =>
    `controller 得知 broker ${broker} 的一个日志目录已离线。该 broker 不会被隔离。`,
};
