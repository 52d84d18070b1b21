import { messages, type Value } from '#i18n/messages';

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
  previewHeading: 'What will happen',
  previewEvents: 'Events until then',
  runsAfterEvents: 'The command runs once the events that are under way have finished.',
  moreEvents: (count: Value) => `… and ${count} more, ending with:`,
  replicasLegend: 'Brokers that hold a replica',
  preferredLeader: 'Preferred leader',
  pickABroker: 'Pick at least one broker.',
  addsReplicas: (brokers: Value) => `Adding: ${brokers}.`,
  removesReplicas: (brokers: Value) => `Removing: ${brokers}.`,
  noSpareBroker:
    'Every broker has a replica. For a cluster with a spare broker, open the sandbox’s Settings and then the number of replicas.',
  keepsReplicas: 'No replica is added or removed.',
  reassignmentInProgress: 'A reassignment is in progress.',
});
