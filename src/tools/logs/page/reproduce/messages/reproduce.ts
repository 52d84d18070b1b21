import { counted } from '#i18n/counted';
import { messages, type Value } from '#i18n/messages';

/** Reproducing an incident in the sandbox. */
export const reproduce = messages('reproduce', {
  reproduceButton: 'Reproduce in the sandbox',
  reproduceHint:
    'Builds a run with these leaders and ISRs, to see what another setting would have done',
  searching: 'Searching for a history…',
  cancelButton: 'Cancel',
  noticeLabel: 'One possible history.',
  noticeExplanation:
    'The leaders and ISRs come from your logs. The rest is simulated, and times are shortened.',
  runTitle: 'One possible history of an incident',
  tooManyBrokers: (brokers: Value, most: Value) =>
    `No history was found: this partition involves ${brokers} brokers, and the sandbox has at most ${most}.`,
  unsupportedSettings:
    'No history was found: the sandbox cannot run with the settings in these logs.',
  noStates: 'No history was found: the logs give no leader or ISR for this partition.',
  noHistoryForFirstState: (state: string) =>
    `No history was found that leads to the first state (${state}).`,
  noHistoryForChange: (from: string, to: string, number: Value, total: Value) =>
    `No history was found for state ${number} of ${total}: the change from (${from}) to (${to}).`,
  noHistoryAdvice:
    'The lines may contradict each other, or the cluster did something that the simulation cannot do.',
  partialButton: (count: number) => `Reproduce the ${counted(count, 'state')} before it`,
  noLeader: 'no leader',
  leader: (broker: Value) => `leader ${broker}`,
  leaderEpoch: (epoch: Value) => `leader epoch ${epoch}`,
  oneTopic:
    'The topic was deleted and created again. This run covers only the topic that was on the stage.',
  allStatesMatch: (count: number) =>
    count === 1
      ? 'A replay confirmed that the run reaches the state in your logs.'
      : `A replay confirmed that the run passes through ${count === 2 ? 'both' : `all ${count}`} states in your logs, in order.`,
  firstStatesMatch: (count: Value, total: Value) =>
    `A replay confirmed that the run passes through the first ${count} of the ${total} states in your logs. It ends there.`,
  leadIn: (frame: Value) =>
    `Every run starts with a healthy cluster. Your logs begin at frame ${frame}, and what comes before it is made up.`,
  roomBetweenStates: 'Your logs leave room for states that they do not show.',
  unseenStates: (count: number) =>
    `The run needs ${counted(count, 'such state')} to get from one to the next.`,
  excludedStates: (count: number) =>
    `The run has ${counted(count, 'extra state')} where your logs show a single change, which the simulation cannot make in one step.`,
  otherCauses: (count: number) =>
    `The run gives ${counted(count, 'change')} a different cause than your logs do.`,
  unprovenUncleanElections: (count: number) =>
    `The run has ${counted(count, 'unclean election')} that your logs do not prove.`,
  reorderings: (count: number) =>
    `The run reorders the replicas for ${counted(count, 'election')}, whose winner their order does not explain.`,
  oneMinIsr: (minimum: Value) =>
    `min.insync.replicas may have changed during the incident or after it. The run keeps it at ${minimum}, so its writes may succeed where yours failed, or the reverse.`,
  assumedSettings: (settings: string) =>
    `Your logs do not prove these settings, so they are assumed: ${settings}.`,
  notReproduced: 'Times, offsets and epoch numbers are the run’s own.',
});
