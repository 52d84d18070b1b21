import { messages, type Value } from '#i18n/messages';

/** Space-time. */
export const spaceTime = messages('space-time', {
  spaceTime: 'Space-time',
  showMoreFrames: 'Show more frames',
  showFewerFrames: 'Show fewer frames',
  print: 'Print',
  tooLongToPrint: (limit: Value) =>
    `This run has more than ${limit} frames, so only the visible range can be printed.`,
  printRunButton: 'Print whole run',
  atomicCallsNote: 'MiniKafka’s calls are atomic, so there are no messages to draw.',
  axisNote: 'Times in seconds. Frames are evenly spaced; a double line marks a long wait.',
  printedRange: (first: Value, last: Value, total: Value, current: Value) =>
    `Frames ${first} to ${last} of ${total}. The current frame is ${current}.`,
  loading: 'Drawing the diagram…',
  highWatermarkLeader: (highWatermark: Value, broker: Value) =>
    `High watermark ${highWatermark}, leader ${broker}`,
  requestName: (title: Value, outcome: Value) => `Request ${title} ${outcome}`,
  diagramName: (first: Value, last: Value) => `Space-time diagram of frames ${first} to ${last}`,
  textVersionName: 'Text version of the space-time diagram',
  none: 'none',
  frameDescription: (
    frame: Value,
    seconds: Value,
    sentence: Value,
    leader: Value,
    isr: Value,
    highWatermark: Value,
  ) =>
    `Frame ${frame}, ${seconds} s. ${sentence} Leader ${leader}, ISR ${isr}, high watermark ${highWatermark}.`,
  messages: 'Messages',
  theClients: 'the clients',
  theController: 'the controller',
  broker: (end: number) => `broker ${end}`,
  messageRepeated: (count: Value) => `It was sent ${count} times.`,
  messageHeld: (time: Value) => `It was held from ${time}.`,
  down: 'down',
  noReplica: 'no replica',
  paused: 'paused',
  messageAtPausedReceiver: (time: Value) => `It waited at a paused receiver from ${time}.`,
  messageInFlight: 'It is still in flight.',
  messageLost: (time: Value) => `It was lost at ${time}.`,
  messageArrived: (time: Value) => `It arrived at ${time}.`,
  messageSent: (kind: Value, sender: Value, receiver: Value, content: Value, time: Value) =>
    `${kind} from ${sender} to ${receiver} (${content}) was sent at ${time}.`,
  epoch: (epoch: Value) => `epoch ${epoch}`,
  clients: 'clients',
  controllerShort: 'ctrl',
  metadataRecord: (offset: Value, content: Value) => `Metadata record ${offset}: ${content}`,
  divergenceMark: (offset: number) => `≠ offset ${offset}`,
  divergenceName: (one: Value, other: Value, offset: Value) =>
    `The logs of brokers ${one} and ${other} diverge at offset ${offset}`,
  acknowledgedThenLost: (acknowledgement: Value) => `${acknowledgement}, lost`,
  noResponse: 'no response',
  acknowledgedAt: (offset: Value) => `✓ offset ${offset}`,
});
