import { messages, type Value } from '../../../../i18n/messages';

/** The Next panel and the line beside the clock. */
export const nextPanel = messages('next-panel', {
  waits: 'waits',
  now: 'now',
  in: (durationText: Value) => `in ${durationText}`,
  theClockShows: 'The clock shows',
  hasNoTimersAnd: (modelTitle: Value) =>
    `${modelTitle} has no timers and nothing is ever on its way: what happens next is the next command.`,
  due: 'Due, as things stand',
  nothingButRoutine: 'Nothing but routine.',
  routine: 'Routine',
  heartbeatsEmptyFetchesAnd: 'Heartbeats, empty fetches and checks are frames of this run.',
  heartbeatsEmptyFetchesAndChecks:
    'Heartbeats, empty fetches and checks have no frames in this run.',
  theSameRunWithout: 'The same run without routine',
  theSameRunWith: 'The same run with routine shown',
  ofArrivesAt: (kind: string, node: string, node2: string) =>
    `${kind} of ${node} arrives at ${node2}`,
  ofIsFor: (kind: string, from: string, to: string) => `${kind} of ${from} for ${to}`,
  saying: (what: Value, label: Value) => `${what}: ${label}`,
  waitsUntilItResumes: 'waits until it resumes',
  findsItDown: 'is lost: the receiver is down',
  isHeld: 'is held',
  waitsUntilItResumes2: (sentence: string) => `${sentence}; waits until it resumes`,
  theSessionOfBroker: (brokerId: number) =>
    `the session of broker ${brokerId} ends, unless it is heard from`,
  runUntil: (milliseconds: Value, sentence: Value) => `Run until ${milliseconds}: ${sentence}`,
  runUntil2: (milliseconds: Value) => `Run until ${milliseconds}`,
  dueIn: (inMs: Value) => `in ${inMs}`,
  next: (value: Value, sentence: Value) => `due ${value}: ${sentence}`,
});
