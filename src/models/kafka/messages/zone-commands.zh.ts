import type { zoneCommands as english } from './zone-commands';
import type { Translation } from '#i18n/messages';
import { zoneName } from '#i18n/zone-name';

/** Chinese of zone-commands.ts. */
export const zoneCommands: Translation<typeof english> = {
  group: '可用区与 controller 投票节点',
  failZoneName: '让可用区故障',
  failZone: (zone) => `让可用区 ${zoneName(zone)} 故障。`,
  restoreZoneName: '恢复可用区',
  restoreZone: (zone) => `恢复可用区 ${zoneName(zone)}。`,
  partitionZoneName: '断开可用区',
  partitionZone: (zone) => `断开可用区 ${zoneName(zone)}。`,
  healZoneName: '重新连接可用区',
  healZone: (zone) => `重新连接可用区 ${zoneName(zone)}。`,
  crashVoterName: '让投票节点崩溃',
  crashVoter: (voter) => `让投票节点 ${voter} 崩溃。`,
  startVoterName: '启动投票节点',
  startVoter: (voter) => `启动投票节点 ${voter}。`,
  zoneLabel: '可用区',
  voterLabel: '投票节点',
  noZones: '此运行没有可用区。请在配置中添加。',
  noVoters: '此运行没有独立的投票节点。请在配置中添加。',
};
