import { messages } from '#i18n/messages';

const times = (count: number): string => (count === 2 ? 'twice' : `${count} times`);

/** The summary of one real partition. */
export const logSummary = messages('log-summary', {
  unclean: (count: number) =>
    `There ${count === 1 ? 'was' : 'were'} ${count} unclean ${count === 1 ? 'election' : 'elections'}, so acknowledged records may be lost.`,
  leaderlessTimes: (count: number) =>
    count === 1
      ? 'The partition had no leader for a while.'
      : `The partition had no leader ${times(count)}.`,
  belowMinFor: (duration: string) =>
    `The ISR was below min.insync.replicas for ${duration}, which blocks acks=all writes.`,
  belowMinTimes: (count: number) =>
    count === 1
      ? 'The ISR was below min.insync.replicas for a while, which blocks acks=all writes.'
      : `In ${count} separate periods, the ISR was below min.insync.replicas, which blocks acks=all writes.`,
  assumesMinIsr: (minimum: number) =>
    `This assumes that min.insync.replicas=${minimum} applies to the topic.`,
  writesRejected: 'Writes were rejected with NOT_ENOUGH_REPLICAS.',
  truncated: 'A replica removed records by truncating its log.',
  leaderMoved: (order: string) => `The leadership moved: broker ${order}.`,
  leaderMovedOften: (count: number) => `The leadership moved ${count} times.`,
  flapping: (broker: number, count: number) =>
    `Broker ${broker} was flapping: it left the ISR ${times(count)}.`,
  lagged: (brokers: string) => `The leader removed ${brokers} from the ISR for lagging.`,
  removed: (brokers: string) => `The controller removed ${brokers} from the ISR.`,
  left: (brokers: string) => `${brokers} left the ISR.`,
  outOfDateLeader: 'A broker acted as the leader on an outdated state.',
  openProposal:
    'The lines end with a proposed ISR change, and do not show whether it was committed.',
  noState: 'The lines mention this partition, but show neither its leader nor its ISR.',
  atTheEnd: (sentences: string) => `Last seen: ${sentences}`,
  allInSync: (leader: number, isr: string) =>
    `Broker ${leader} is the leader, and all replicas (${isr}) are in sync.`,
  atMinIsr: (minimum: number) =>
    `The ISR is exactly at min.insync.replicas=${minimum}. Losing one more member would block acks=all writes.`,
  writesIfMinIsr: (size: number) =>
    `min.insync.replicas is unknown. Writes with acks=all succeed only if it is ${size === 1 ? '1' : `at most ${size}`}.`,
  singleReplica: 'The partition has one replica, so it is offline whenever that broker is.',
  lastInSync: 'Only the leader is in sync, so the partition goes offline if that broker fails.',
  notBack: (brokers: string) => `No line shows ${brokers} back in the ISR.`,
  leaderLost: (brokers: string, count: number) =>
    `${brokers} lost ${count === 1 ? 'its session' : 'their sessions'} while leading.`,
  minIsrTooHigh: (minimum: number, replicas: number) =>
    `min.insync.replicas=${minimum} exceeds the replication factor of ${replicas}. Older Kafka versions then reject every acks=all write.`,
  gaps: (count: number) =>
    `The lines have ${count} ${count === 1 ? 'gap' : 'gaps'}, so more happened than is shown.`,
  contradictions: (count: number) =>
    `The lines contradict each other in ${count} ${count === 1 ? 'place' : 'places'}.`,
  omitted: (count: string) =>
    `The history is too long to keep, and its first ${count} states are left out.`,
  minutes: (count: number) => `${count} min`,
  hours: (count: number) => `${count} h`,
  orderUnknown: 'Some of the input has no time, so its place among the other lines is unknown.',
  disputed: (output: string, other: string) =>
    `The last describe or kcat output shows ${output}, but the other lines end with ${other}. Either may be newer, so the worse one counts as last seen.`,
  shortLeader: (leader: number) => `leader ${leader}`,
  shortNoLeader: 'no leader',
  minIsrChanged:
    'min.insync.replicas may have changed, so this summary may not show every blocked write.',
  deleted: 'The topic was deleted.',
  recreated: 'The topic was deleted and created again.',
  reassignmentCompleted: 'A reassignment completed.',
  about: (length: string) => `about ${length}`,
});
