import type { zoneEvents as english } from './zone-events';
import type { Translation } from '#i18n/messages';
import { zoneName } from '#i18n/zone-name';

/** Chinese of zone-events.ts. */
export const zoneEvents: Translation<typeof english> = {
  members: (brokerCount, brokers, voters) =>
    [
      ...(brokerCount === 0 ? [] : [`broker ${brokers}`]),
      ...(voters === 0 ? [] : [`${voters} 个 controller 投票节点`]),
    ].join(' 和 '),
  failed: (zone, members) => `可用区 ${zoneName(zone)} 发生故障。随之停机的有 ${members}。`,
  restored: (zone, members) => `可用区 ${zoneName(zone)} 恢复。随之启动的有 ${members}。`,
  partitioned: (zone, members) =>
    `网络分区把可用区 ${zoneName(zone)} 与其他可用区隔开。该可用区内有 ${members}，客户端仍能访问它。`,
  healed: (zone, members) => `可用区 ${zoneName(zone)} 的网络分区结束。该可用区内有 ${members}。`,
  voterCrashes: (voter) => `controller 投票节点 ${voter} 崩溃。`,
  voterStarts: (voter) => `controller 投票节点 ${voter} 启动。`,
  quorumLost: (connected, voters, majority) =>
    `controller 失去多数派。${voters} 个投票节点中只有 ${connected} 个可用，而它需要 ${majority} 个，因此无法选举 leader，ISR 也无法变更。`,
  quorumRegained: (connected, voters) =>
    `controller 重新获得多数派，${voters} 个投票节点中有 ${connected} 个可用。每个未被隔离的 broker 都得到新的会话，即使它已停机。`,
  allVotersConnected: (voters) => `controller 的 ${voters} 个投票节点全部恢复可用。`,
  quorumHolds: (connected, voters, majority) =>
    `controller 的 ${voters} 个投票节点中有 ${connected} 个可用。它需要 ${majority} 个，因此仍有多数派。`,
  stillNoQuorum: (connected, voters, majority) =>
    `controller 仍然没有多数派。${voters} 个投票节点中有 ${connected} 个可用，而它需要 ${majority} 个。`,
  partitionRemains: '跨越可用区网络分区的链路保持断开，直到该可用区重新连接。',
};
