import { messages, type Value } from '#i18n/messages';

/** The Next panel and the line beside the clock. */
export const nextPanel = messages('next-panel', {
  waiting: 'waiting',
  now: 'now',
  dueIn: (duration: Value) => `in ${duration}`,
  clockLabel: 'Cluster time:',
  noTimersNote: (model: Value) =>
    `${model} has no timers and no messages in flight. Nothing happens until the next command.`,
  scheduledHeading: 'Scheduled next',
  onlyBackgroundTraffic: 'Only background traffic is scheduled.',
  unlistedMessages: (count: number) =>
    count === 1
      ? 'One more message is in flight but not shown.'
      : `${count.toLocaleString('en')} more messages are in flight but not shown.`,
  backgroundHeading: 'Background traffic',
  backgroundShownNote: 'This run shows heartbeats, empty fetches and periodic checks as frames.',
  backgroundHiddenNote: 'This run hides heartbeats, empty fetches and periodic checks.',
  hideBackgroundButton: 'Replay without background traffic',
  showBackgroundButton: 'Replay with background traffic',
  messageArrives: (kind: Value, sender: Value, receiver: Value, content: Value) =>
    `${kind} from ${sender} arrives at ${receiver}: ${content}`,
  messageUndeliverable: (kind: Value, from: Value, to: Value, label: Value) =>
    `${kind} from ${from} to ${to} (${label}) will not be delivered, because an earlier message was lost.`,
  messageWaits: (kind: Value, sender: Value, receiver: Value, content: Value) =>
    `${kind} from ${sender} waits until ${receiver} resumes: ${content}`,
  messageLost: (kind: Value, sender: Value, receiver: Value, content: Value) =>
    `${kind} from ${sender} is lost because ${receiver} is down: ${content}`,
  messageHeld: (kind: Value, sender: Value, receiver: Value, content: Value) =>
    `${kind} from ${sender} to ${receiver} is held: ${content}`,
  timerWaits: (timer: Value) => `${timer} (once the process resumes)`,
  sessionExpires: (broker: Value) =>
    `the session of broker ${broker} expires unless a heartbeat arrives`,
  runUntil: (time: Value, event: Value) => `Run until ${time}: ${event}`,
  runUntilTooltip: (time: Value) => `Run until ${time}`,
  nextEvent: (when: Value, event: Value) => `Next, ${when}: ${event}`,
});
