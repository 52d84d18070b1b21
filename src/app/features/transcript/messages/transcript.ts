import { messages, type Value } from '#i18n/messages';

/** The transcript page. */
export const transcript = messages('transcript', {
  copied: (count: Value) => `Copied ${count} lines.`,
  copyFailed: 'The browser blocked clipboard access. Select the text and copy it manually.',
  noRun: 'No run is open.',
  summary: (model: Value, frames: Value) =>
    ` (${model}, ${frames} frames). Click a frame number to open that frame.`,
  copyAsText: 'Copy as text',
  print: 'Print',
  frame: (index: Value) => `Frame ${index}`,
  moreFrames: (count: Value) => `Show ${count} more frames`,
});
