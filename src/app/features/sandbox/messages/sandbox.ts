import { messages, type Value } from '../../../../i18n/messages';

/** The command dialog and the preview of a command. */
export const sandbox = messages('sandbox', {
  dialogTitle: 'Run a command',
  formTitle: (name: Value) => `Command: ${name}`,
  filterLabel: 'Name',
  noMatch: (filter: Value) => `No command has “${filter}” in its name.`,
  optionalField: (label: Value) => `${label} (optional)`,
  previewFailed: 'The preview is not available.',
  run: 'Run',
  otherCommand: 'Other command',
  runsAfterFrame: (frame: Value) =>
    `The command runs after frame ${frame}, because the events up to that frame are atomic.`,
  previewHeading: 'What will happen',
  moreEvents: (count: Value) => `… and ${count} more, ending with:`,
  noImmediateChange: 'Nothing changes immediately.',
  laterResponse: (time: Value, sentence: Value) =>
    `After ${time}, if nothing else is done: ${sentence}`,
});
