import type { zoneWhy as english } from './zone-why';
import type { Translation } from '#i18n/messages';
import { zoneName } from '#i18n/zone-name';

/** Chinese of zone-why.ts. */
export const zoneWhy: Translation<typeof english> = {
  noQuorum: (connected, voters, majority) =>
    `controller 没有多数派：${voters} 个投票节点中有 ${connected} 个可用，而它需要 ${majority} 个。`,
  hasQuorum: (connected, voters, majority) =>
    `controller 的 ${voters} 个投票节点中有 ${connected} 个可用，它需要 ${majority} 个。`,
  voter: (voter) => `投票节点 ${voter}`,
  dedicatedVoter: (zone, state) => `独立部署，位于可用区 ${zoneName(zone)}，${state}`,
  combinedVoter: (broker, state) => `与 broker ${broker} 合并部署，${state}`,
  connected: '在线',
  unreachable: '在线但已断开',
  paused: '已暂停',
  down: '已停机',
  zoneIsPartitioned: (zone) => `可用区 ${zoneName(zone)} 与其他可用区断开。`,
  cannotReachController: (broker) => `可用区的网络分区使 broker ${broker} 无法访问 controller。`,
  isrIsFrozen: 'controller 没有多数派，因此 leader 和 ISR 都无法变更。',
  isVoter: (broker) =>
    `broker ${broker} 同时是 controller 投票节点。它的进程停机时，该投票节点也随之停机。`,
  linkCrossesPartition: '这条链路跨越可用区的网络分区，在该可用区重新连接之前保持断开。',
};
