import { messages, type Value } from '#i18n/messages';

/** Messages about commands, run files and the worker. */
export const run = messages('run', {
  branchStarted: (frame: Value) =>
    `Started a branch after frame ${frame}. The original run is unchanged.`,
  commandUndone: (name: string) => `Undone: ${name}.`,
  commandRedone: (name: string) => `Redone: ${name}.`,
  valuesLost: (values: string) => `Acknowledged, then lost: ${values}`,
  recordsLost: (count: number) => `${count} ${count === 1 ? 'record is' : 'records are'} lost`,
  noTimers: 'This model has no timers, so nothing happens until the next command.',
  exerciseSolved: (exercise: Value) => `You solved exercise ${exercise}.`,
  workerMessageUnreadable: 'the simulation sent a message that could not be read',
  workerStartFailed: 'the simulation could not be started',
  reloadAdvice: 'Reload the page. Your saved runs are not affected.',
  timeAlreadyPassed: 'Your last command already advanced the clock past that time.',
  runReplaced: 'The run has changed in the meantime.',
  noRun: 'No run is open.',
  noMessagesInFlight: (model: Value) =>
    `${model} has no messages in flight, because every call completes immediately.`,
  nothingHappens: 'Nothing new happens in the next minute. Cause a fault, or repair one.',
  onlyBackgroundTraffic: 'Only background traffic is scheduled for the next minute.',
});
