import { messages } from '#i18n/messages';

/** Sharing a run, a lesson or a comparison as a link. */
export const share = messages('share', {
  linkCopied: 'The link to this frame was copied.',
  lessonLinkCopied: 'The link to the start of this lesson was copied.',
  longLink: 'Some apps truncate links this long, so a file is safer.',
  embed: 'Embed…',
  runTooLarge: 'This run is too large for a link. Send it as a file instead.',
  lessonTooLarge: 'This lesson is too large for a link. Send it as a file instead.',
  comparisonTooLarge:
    'A run in this comparison is too large for a link. Save it as a file under “My runs” instead.',
  saveAsFile: 'Save as a file',
  dialogTitle: 'Share',
  linkLabel: 'Link to this frame',
  copy: 'Copy',
  copied: 'Copied.',
  copyFailed:
    'The browser blocked clipboard access. The link is selected, so you can copy it yourself.',
});
