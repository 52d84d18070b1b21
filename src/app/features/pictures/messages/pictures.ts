import { messages, type Value } from '#i18n/messages';

/** The picture dialog and the handout. */
export const pictures = messages('pictures', {
  dialogTitle: 'Picture of this frame',
  loading: 'Drawing the picture…',
  caption: 'Caption',
  dark: 'Dark',
  download: (format: string) => `Download ${format}`,
  copy: (format: string) => `Copy ${format}`,
  downloaded: (name: string) => `Downloaded ${name}.`,
  copiedImage: 'Copied. Paste it into your slide.',
  copiedSource: 'Copied the SVG source. Paste it into a drawing program or an HTML page.',
  copyBlocked: 'The browser blocked clipboard access. Download the picture instead.',
  copyUnsupported:
    'Copying an image needs HTTPS, and Firefox must be version 127 or newer. Download the PNG instead.',
  failed: (reason: string) =>
    `The picture could not be made. Reload the page and try again. (${reason})`,
  handoutLink: 'Print all steps as a handout',
  print: 'Print',
  showAnswers: 'Include the answers',
  moreSteps: (count: Value) => `Show more steps (${count} left)`,
  guessFirst: 'Make your guess before you turn the page.',
  playYourself: 'Play it yourself',
  essay: 'The interactive essay',
});
