import { messages } from '../../../i18n/messages';

/** Messages about commands, run files and the worker. */
export const run = messages('run', {
  aBranchStartsAfter: (frame: number) =>
    `A branch starts after frame ${frame}. The run it left is kept.`,
  commandUndone: (name: string) => `Undone: ${name}.`,
  commandRedone: (name: string) => `Redone: ${name}.`,
  nothingHappensByItself: 'Nothing happens by itself in this model: there is nothing to wait for.',
  exerciseIsSolvedBy: (news: string) => `Exercise ${news} is solved by this run.`,
  aMessageOfThe: 'a message of the worker could not be read',
  theWorkerCouldNot: 'the worker could not be started',
  reloadThePageWhat: 'Reload the page; what was stored is still there.',
  momentIsOver: 'Your last command has let the clock run past that moment.',
  noRunIsOpen: 'No run is open.',
  nothingIsOnIts: (modelTitle: string) =>
    `Nothing is on its way in ${modelTitle}: each of its calls is complete at once.`,
  nothingButRoutineHappens: 'Nothing but routine happens within a minute.',
  hasBytesAtMost: (name: string, size: number, runFileBytesMax: number) =>
    `${name} has ${size} bytes, at most ${runFileBytesMax} are read.`,
  nothingWasChanged: 'Nothing was changed.',
});
