import { messages, type Value } from '../../i18n/messages';

/** The worker’s progress messages and size limits. */
export const worker = messages('worker', {
  guestChapter: 'Lessons from links',
  opening: 'opening',
  branchOf: (number: Value, title: string) => `Branch ${number} of ${title}`,
  commandsMost: (most: Value) => `a run can have at most ${most} commands`,
  timeMost: (time: Value) => `one command can advance the clock by at most ${time}`,
  nothingToStopAfter: 'this model has no messages or timers to stop after',
  liveTimeLimit: (hours: Value) => `live play can cover at most ${hours} hours of cluster time`,
  liveFramesLimit: (most: Value) => `live play would make more than ${most} frames`,
  clockMost: (most: Value) => `the clock would exceed ${most}`,
});
