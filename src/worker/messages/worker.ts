import { messages, type Value } from '#i18n/messages';

/** The worker’s progress messages and size limits. */
export const worker = messages('worker', {
  tryItStep: 'Try it',
  guestChapter: 'Lessons from links',
  opening: 'Opening',
  branchOf: (number: Value, title: string) => `Branch ${number} of ${title}`,
  commandsMost: (most: Value) =>
    `a run can have at most ${most} commands. Use fewer commands, or start a new run`,
  timeMost: (time: Value) => `one command can advance the clock by at most ${time}`,
  nothingToStopAfter: 'this model has no messages or timers to stop after',
  liveTimeLimit: (hours: Value) => `live play can cover at most ${hours} hours of cluster time`,
  tooManyFrames: (most: Value) =>
    `the run would exceed the limit of ${most} frames. Advance the clock by less time, use fewer commands, or hide background traffic (showRoutine)`,
  tooMuchWork: (most: Value) =>
    `the run would exceed the limit of ${most} messages and timers. Advance the clock by less time, or use longer heartbeat and fetch intervals`,
  largerThanLimit: (most: Value) =>
    `This run has more than ${most} frames, so it opens only when you choose it.`,
  readingFile: 'Reading the file…',
  raisedValue: (setting: Value, client: Value, given: Value, least: Value) =>
    `The client “${client}” runs with ${setting}=${least} instead of ${given}, because the simulator has no shorter interval.`,
  skippedCommand: (number: Value, why: Value) => `Command ${number} was skipped. ${why}`,
  moreWarnings: (count: number) =>
    `There ${count === 1 ? 'is 1 more warning' : `are ${count} more warnings`}.`,
  replaying: (title: string) => `Replaying “${title}”…`,
  faultEdit: 'change a fault',
  runningCommand: 'Running the command…',
  countingFrames: 'Checking the run against the limit on frames…',
  comparing: 'Comparing the runs…',
  clockMost: (most: Value) => `the clock would exceed ${most}`,
});
