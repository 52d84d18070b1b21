import { messages, type Value } from '../../../../i18n/messages';

/** The transcript page. */
export const transcript = messages('transcript', {
  linesWereCopied: (count: Value) => `${count} lines were copied.`,
  theBrowserDoesNot: 'The browser does not let the page copy: select the text, or print it.',
  noRunIsOpen: 'No run is open.',
  framesTheFramesNumber: (modelTitle: Value, frames: Value) =>
    `, ${modelTitle}, ${frames} frames. The frame’s number leads to it.`,
  copyAsText: 'Copy as text',
  print: 'Print',
  frame: (index: Value) => `Frame ${index}`,
  moreFrames: (count: Value) => `${count} more frames`,
});
