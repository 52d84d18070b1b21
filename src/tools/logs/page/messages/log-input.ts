import { messages } from '#i18n/messages';

/** Giving logs to the page, and what became of them. */
export const logInput = messages('log-input', {
  intro: 'See what happened to your partitions and why, and which broker can be restarted.',
  pasteLabel: 'Paste an error, broker logs or kafka-topics --describe output, or drop files here',
  pasteFirst: 'Paste some text first, or choose files.',
  placeholder: (sample: string) => `For example:\n${sample}`,
  readButton: 'Read',
  filesButton: 'Choose files…',
  folderButton: 'Choose a folder…',
  clusterExampleLink: 'Example: a cluster',
  exampleLink: 'Example: one partition',
  privacy: 'Nothing leaves your browser.',
  privacyDetail: 'Your logs are read on this computer and are not stored.',
  clearButton: 'Start over',
  pastedText: (position: number) => (position === 1 ? 'Pasted text' : `Pasted text ${position}`),

  usableTitle: 'Which commands produce usable output?',
  usableIntro:
    'Any mixture of these works, from Kafka 0.10 to 4.x. Whole log files and .gz, .zip, .tar and .tar.gz files are fine, and so is output from Docker, kubectl, journald or a log search.',
  forDescribe: 'What is wrong now, and which broker can be restarted',
  forKcat: 'The same with kcat',
  forLogs: 'What happened, from the logs of every broker and controller',
  forDump: 'Every change in order, from the metadata log of a KRaft cluster',

  reading: 'Reading…',
  cancelButton: 'Cancel',
  counts: (recognised: string, unrecognised: string) =>
    `Lines recognized: ${recognised}. Not recognized: ${unrecognised}.`,
  nothingRecognised:
    'No line of this input says anything about Kafka replication that the page can read.',
  noPartitions:
    'The input shows no partition’s leader or ISR yet. Add describe output or more logs.',
  alreadyRead: 'This input has been read already.',
  noFiles: 'The folder has no files.',
  folderFailed: 'The folder could not be read. Check its permissions, or choose its files instead.',
  readFailed: 'Reading failed. Try again, with fewer files if they are very large.',
  notKept:
    'Logs are never stored, so this URL no longer shows them. Add them again, or ask the sender to use Share.',
  linkFailed: (reason: string) =>
    `The shared incident cannot be opened: ${reason}. Ask for the whole link, or for the incident as a file.`,

  skippedFiles: (count: number) =>
    `${count} ${count === 1 ? 'file was' : 'files were'} skipped, in whole or in part`,
  moreSkipped: (count: number) => `${count} more ${count === 1 ? 'is' : 'are'} not listed.`,
  binary: (file: string) =>
    `${file} is not a text file. Run kafka-dump-log on a log segment first.`,
  longLines: (file: string) =>
    `${file} has lines that are too long to be log lines. The rest was read.`,
  unsupportedArchive: (file: string) =>
    `${file} is an archive that the page cannot open. Unpack it first.`,
  nestedArchive: (file: string) =>
    `${file} is an archive inside an archive. Unpack the outer one first.`,
  encrypted: (file: string) =>
    `${file} is encrypted. Unpack the zip file with its password, and choose the folder.`,
  unsupportedMethod: (file: string) =>
    `${file} is packed with a method that the page cannot read. Unpack the archive, and choose the folder.`,
  brokenLink: (file: string) =>
    `${file} is a link to a file that is not in the archive. Pack the files again with tar -h or zip -r, which follow links.`,
  tooManyMembers: (file: string) =>
    `${file} has too many entries, so only the first ones were read. Unpack it, and choose the folder.`,
  expandsTooFar: (file: string) =>
    `${file} expands past the size limit, so only its beginning was read. Unpack it to read it all.`,
  damagedArchive: (file: string) =>
    `${file} is incomplete or damaged, so not all of it could be read. Copy or pack it again.`,
  unreadable: (file: string) =>
    `${file} could not be read. It may have changed since you chose it.`,
  observationsLimit:
    'There were too many lines to keep, so later ones were ignored. Filter the logs by topic or time.',
  partitionsLimit:
    'There were too many partitions, so some were ignored. Filter the input by topic.',
  brokersLimit:
    'There were too many brokers, so a part of the input was ignored. Read one cluster at a time.',
  historyLimit: 'Some histories were too long, so only their latest events were kept.',
  quotedTextLimit: 'Later events show a file and a line number, but not the line’s text.',
  brokerEventsLimit: 'There were too many broker events, so later ones were ignored.',
  dumpPeriodLimit:
    'The logs have states that the metadata dump does not cover, and those are not shown. Read the logs without the dump to see them.',
  unrecognisedLines: 'Unrecognized lines',
  unrecognisedNote: (shown: string, total: string) =>
    `Lines shown: ${shown} of ${total}. What looks like a setting’s value or a password is left out.`,
  onlyDamaged: 'This input has lines about Kafka replication, but they cannot be used as they are.',
});
