import { messages, type Value } from '#i18n/messages';

/** Event sentences about MiniKafka’s ISR. Keys with “start” begin a sentence that continues with a reason. */
export const isrSentence = messages('isr-sentence', {
  resetTo: (brokers: Value) => `The ISR is reset to just ${brokers}.`,
  removed: (brokers: Value) =>
    `${brokers} is removed from the ISR. The next refresh may add it back.`,
  rejoinLeaves: (brokers: Value) =>
    `${brokers} leaves the ISR. A rejoining replica stays out until a refresh finds it in sync.`,
  isOutAlready: (isr: Value) => `The ISR stays ${isr} because that broker is not in it.`,
  noFollower: (isr: Value) => `The ISR stays ${isr} because there are no followers.`,
  allMeet: (isr: Value) =>
    `The ISR stays ${isr}. Every follower meets all three in-sync conditions.`,
  noReason: (start: Value) => `${start}.`,
  reason: (start: Value, reason: Value) => `${start}: ${reason}.`,
  sameReason: (start: Value, reason: Value) =>
    `${start}. Each fails the same condition: ${reason}.`,
  eachFails: (start: Value) => `${start}: each fails an in-sync condition.`,
  reasonOf: (broker: Value, reason: Value) => `for broker ${broker}, ${reason}`,
  betweenReasons: '; ',
  lagOver: (lag: Value, cap: Value) => `its offset lag of ${lag} exceeds the limit of ${cap}`,
  fetchOver: (age: Value, limit: Value) =>
    `its last fetch was ${age} ago, beyond the limit of ${limit}`,
  endBelow: (end: Value, highWatermark: Value) =>
    `its LEO (${end}) is below the high watermark (${highWatermark})`,
  isNot: (left: Value, operator: Value, right: Value) => `${left} is not ${operator} ${right}`,
  areBack: (brokers: Value, count: number) =>
    count === 1
      ? `${brokers} rejoins the ISR. It meets all three in-sync conditions.`
      : `${brokers} rejoin the ISR. They meet all three in-sync conditions.`,
  startLeave: (brokers: Value, count: number) =>
    `${brokers} ${count === 1 ? 'leaves' : 'leave'} the ISR`,
  startBack: (brokers: Value, count: number) =>
    `${brokers} ${count === 1 ? 'rejoins' : 'rejoin'} the ISR`,
  startAndLeave: (start: Value, brokers: Value, count: number) =>
    `${start}, and ${brokers} ${count === 1 ? 'leaves' : 'leave'} it`,
  startOut: (isr: Value, brokers: Value, count: number) =>
    `The ISR stays ${isr}, and ${brokers} ${count === 1 ? 'stays' : 'stay'} out`,
});
