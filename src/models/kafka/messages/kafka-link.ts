import { messages, type Value } from '#i18n/messages';

/** The explanation of a selected link. */
export const kafkaLink = messages('kafka-link', {
  open: (one: Value, other: Value) =>
    `The link between ${one} and ${other} delivers messages in both directions.`,
  held: (one: Value, other: Value) =>
    `The link between ${one} and ${other} holds all messages until it is restored.`,
  cut: (one: Value, other: Value) =>
    `The link between ${one} and ${other} is disconnected and loses all messages.`,
  outage: (one: Value, other: Value) =>
    `The link between ${one} and ${other} is disconnected, and its messages wait.`,
  tcpRetransmits:
    'In this simulation, the waiting messages arrive in order as soon as the link is restored. If a request times out first, the request and its response are lost.',
  asymmetric: (one: Value, other: Value) =>
    `The link between ${one} and ${other} has a fault that differs by direction.`,
  carriesClientRequests:
    'This link carries the requests of producers and consumers, and the responses to them.',
  carriesHeartbeats: (timeout: Value) =>
    `This link carries heartbeats, metadata and AlterPartition. The controller fences a broker after ${timeout} without a heartbeat.`,
  carriesFetches: (limit: Value) =>
    `This link carries fetches while one of the two brokers is the leader. A follower that lags for more than ${limit} is removed from the ISR.`,
  senderIsNotTold:
    'The sender of a lost message gets no error. It only notices that no response arrives.',
  direction: (from: Value, to: Value) => `from ${from} to ${to}`,
  status: (state: Value, count: Value) => `${state}, ${count} in flight`,
  statusWithDelay: (state: Value, delay: Value, count: Value) =>
    `${state}, with a delay of ${delay}, ${count} in flight`,
});
