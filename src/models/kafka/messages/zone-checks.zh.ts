import type { zoneChecks as english } from './zone-checks';
import type { Translation } from '#i18n/messages';
import { zoneName } from '#i18n/zone-name';

/** Chinese of zone-checks.ts. */
export const zoneChecks: Translation<typeof english> = {
  oneZonePerBroker: (brokers) => `请为每个 broker 列出一个可用区，共 ${brokers} 个`,
  blankZone: '可用区需要名称',
  noVoter: '请至少列出一个投票节点',
  brokerOrZone: (voter) =>
    `请为投票节点 ${voter} 指定 "broker"（合并部署）或 "zone"（独立部署）之一`,
  noZones: '此运行没有可用区',
  unknownZone: (zone, zones) => `没有可用区 ${zone}，只有 ${zones}`,
  zoneIsDown: (zone) => `可用区 ${zoneName(zone)} 已经停机`,
  zoneIsUp: (zone) => `可用区 ${zoneName(zone)} 内没有停机的进程`,
  alreadyPartitioned: (zone) => `可用区 ${zoneName(zone)} 已经断开`,
  notPartitioned: (zone) => `可用区 ${zoneName(zone)} 没有断开`,
  unknownVoter: (voter) => `controller 没有投票节点 ${voter}`,
  voterIsCombined: (voter, broker) =>
    `投票节点 ${voter} 与 broker ${broker} 合并部署，请改为让该 broker 崩溃或启动`,
  voterIsDown: (voter) => `投票节点 ${voter} 已经停机`,
  voterIsUp: (voter) => `投票节点 ${voter} 没有停机`,
  noMajority: (majority) => `controller 需要 ${majority} 个投票节点在线且互相连通`,
  selectorNeedsZones: '副本选择器要求每个 broker 都有可用区（broker.rack）',
};
