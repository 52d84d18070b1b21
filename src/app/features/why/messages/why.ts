import { messages, type Value } from '#i18n/messages';

/** The panel Why. */
export const why = messages('why', {
  explainsNextEvent: (time: string) =>
    `The picture is between two frames. This explains the next one, at ${time}.`,
  thisFrame: 'this frame',
  broker: (broker: Value) => `broker ${broker}`,
  offsetOnBroker: (offset: Value, broker: Value) => `offset ${offset} on broker ${broker}`,
  theHighWatermark: 'the high watermark',
  theIsr: 'the ISR',
  brokerAndTheIsr: (broker: Value) => `broker ${broker} and the ISR`,
  selectedRequest: (command: Value) => `the request from command ${command}`,
  aMessage: 'a message',
  theController: 'the controller',
  linkBetween: (one: string, other: string) => `the link between ${one} and ${other}`,
  theProducer: 'the producer',
  theConsumer: 'the consumer',
  selectedMetadataRecord: (offset: Value) => `metadata record ${offset}`,
  selectedFetch: (follower: Value, leader: Value) =>
    `the fetch from broker ${follower} to broker ${leader}`,
  selected: 'Selected:',
  clearSelection: 'Clear selection',
  noExplanation: (selection: Value) => `There are no details for ${selection} at this frame.`,
  rule: 'Rule:',
  comparisonsCaption: (rule: Value) => `Values compared by “${rule}”`,
  detailsName: 'Details',
  decidedAtFrame: (frame: Value) => `Decided at frame ${frame}`,
  causedByFrame: (cause: Value) => `Caused by frame ${cause}`,
  expectedViolation: (finding: Value) =>
    `This invariant is violated here, as the scenario intends. ${finding}`,
  violation: (finding: Value) => `This invariant is violated here. ${finding}`,
  replayStepEvents: (count: number) =>
    `← Go through this step’s ${count} earlier ${count === 1 ? 'event' : 'events'}`,
  brokerLogSummary: 'In a real broker’s log',
  holds: 'true:',
  fails: 'false:',
  whyNotLead: 'Why not?',
});
