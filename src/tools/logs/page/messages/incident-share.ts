import { messages } from '#i18n/messages';

/** Sharing what logs prove. */
export const incidentShare = messages('incident-share', {
  title: (count: string, size: number) =>
    size === 1 ? 'Share this partition' : `Share ${count} partitions`,
  contents:
    'The link or file holds topic names, broker ids, zone names, epochs, offsets, times and replication settings. Errors that only clients logged are left out.',
  neverContains: 'It holds no log lines, file names, directories or host names.',
  replaceNames: 'Replace topic and zone names',
  otherTopics: (count: string) => `Further topics, which get numbered names: ${count}.`,
  copyButton: 'Copy link',
  downloadButton: 'Download file',
  linkName: 'Link',
  linkCopied: 'The link is copied.',
  longLinkCopied: (length: string) =>
    `The link is copied. It has ${length} characters, and some programs shorten such links, so a file is safer.`,
  copyByHand: 'The browser did not allow copying. Copy the link below.',
  downloaded: 'The file is downloaded. To open it, drop it on any page of isrscope.',
  tooLargeForLink:
    'This is too much for a link. Download the file, or search for fewer partitions first.',
  tooLargeForFile: 'This is too much for one file. Search for fewer partitions first.',
});
