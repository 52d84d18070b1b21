import type { Translation } from '#i18n/messages';
import type { logBrokers as english } from './log-brokers';

/** Chinese of log-brokers.ts. */
export const logBrokers: Translation<typeof english> = {
  fenced: (broker) => `Controller 隔离 broker ${broker}。`,
  noHeartbeat: 'Controller 没有及时处理到心跳，该 broker 的会话因此过期。',
  endsShutdown: '这是它受控关闭的最后一步。',
  fencingRule: '被隔离的 broker 不能当选，也不能加入 ISR。',
  sessionLost: (broker) => `Broker ${broker} 从 ZooKeeper 中消失。`,
  registrationGone: '它的 ZooKeeper 会话已结束，因此 controller 认为它已宕机。',
  causeCrashed: (broker) => `Broker ${broker} 崩溃或被停止。`,
  causePaused: (broker) => `Broker ${broker} 发生停顿，例如因为垃圾回收。`,
  causeDisconnected: (broker) => `Broker ${broker} 仍在运行，但它的心跳没有送达。`,
  checkOutage: (broker) =>
    `崩溃时 broker ${broker} 的 server.log 会突然中止，停顿时会出现空白，网络故障时会出现连接错误。`,
  unfenced: (broker) => `Controller 解除对 broker ${broker} 的隔离。`,
  backIsNotInSync: '该 broker 已恢复，但这不表示它已同步。',
  controlledShutdown: (broker) => `Broker ${broker} 开始受控关闭。`,
  shutdownRule:
    '这是计划内的停止。如果有其他同步副本，controller 会先把该 broker 的 leader 身份交给它们。',
  stopped: (broker) => `Broker ${broker} 完成关闭。`,
  registered: (broker) => `Broker ${broker} 启动。`,
  restarted: (broker) => `Broker ${broker} 重新启动。`,
  startRule: '已离开 ISR 的 broker 必须先追上 leader 才能重新加入。',

  wasFenced: (broker) => `Broker ${broker} 已被隔离。`,
  lostSession: (broker) => `Broker ${broker} 丢失了 ZooKeeper 会话。`,
  wasShuttingDown: (broker) => `Broker ${broker} 被有意关闭。`,
  listedOffline: (broker) => `Broker ${broker} 上的副本被列为离线。`,
  logDirFailed: (broker) => `Broker ${broker} 的一个日志目录发生故障。`,
  hadLogDirFailure: (broker) => `Broker ${broker} 的一个日志目录曾发生故障。`,
  logDirRule: 'I/O 错误（例如权限不足或磁盘已满）会使该目录中的所有副本离线。',
  stoppedByDisk: (broker) => `Broker ${broker} 在日志目录故障后关闭。`,
  inferredRemoval: (broker) => `根据这次故障推断，broker ${broker} 此时已离开 ISR。`,
  inferredOffline: (broker) =>
    `没有 broker ${broker}，该分区就没有 leader。这是推断，因为宕机的 broker 不会写日志。`,
  inferredMaybeOffline: (broker) =>
    `Broker ${broker} 是 ISR 中最后一个已知成员，没有日志行显示现在谁是 leader。`,
};
