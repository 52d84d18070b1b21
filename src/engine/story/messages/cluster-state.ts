import { messages, type Value } from '#i18n/messages';

/** The caption between two steps. `who` names `count` brokers. */
export const clusterState = messages('cluster-state', {
  noLeader: 'The partition has no leader.',
  twoLeaders: (who: Value) => `${who} each think that they lead.`,
  registeredLeader: (leader: Value) => `The controller has elected broker ${leader}.`,
  absentLeader: (leader: number, how: string) =>
    `Broker ${leader} is ${how}, but it is still the registered leader.`,
  isDown: 'down',
  isPaused: 'paused',
  belowMinIsr: (isr: string, least: number) =>
    `The ISR ${isr} is smaller than min.insync.replicas, which is ${least}.`,
  absentInIsr: (who: string, count: number, how: string) =>
    `${who} ${count === 1 ? 'is' : 'are'} ${how}, but still in the ISR.`,
  behindInIsr: (who: string, count: number) =>
    `${who} ${count === 1 ? 'is' : 'are'} not keeping up with the leader, but ${count === 1 ? 'is' : 'are'} still in the ISR.`,
  outOfIsr: (leader: number, who: string, count: number) =>
    `Broker ${leader} leads, and ${who} ${count === 1 ? 'is' : 'are'} out of the ISR.`,
  inSync: (leader: number) => `Broker ${leader} leads, and every replica is in the ISR.`,
  allInSync: (partitions: number) => `All ${partitions} partitions have a leader and a full ISR.`,
  alsoIn: (partitions: string) => `A similar problem affects ${partitions}.`,
  writesWait: 'Writes are waiting.',
  writesWaitBecause: (obstacle: Value) => `Writes are waiting, because ${obstacle}.`,
  consumerWaitsBecause: (obstacle: Value) => `The consumer gets nothing, because ${obstacle}.`,
  down: (who: string, count: number) => `${who} ${count === 1 ? 'is' : 'are'} down.`,
  paused: (who: string, count: number) => `${who} ${count === 1 ? 'is' : 'are'} paused.`,
  diskFault: (who: string, count: number) => `${who} ${count === 1 ? 'has' : 'have'} a disk fault.`,
  controllerAbsent: (how: string) => `The controller is ${how}.`,
  clients: 'the clients',
  faultyLink: (one: Value, other: Value) => `The link between ${one} and ${other} is blocked.`,
  slowLink: (one: Value, other: Value) => `The link between ${one} and ${other} is slow.`,
  faultyLinks: (node: Value) => `Several links of ${node} are blocked.`,
  slowLinks: (node: Value) => `Several links of ${node} are slow.`,
  networkFaults: 'Several links are faulty.',
});
