import { messages, type Value } from '#i18n/messages';

/** The video export dialog and the texts inside a video. */
export const video = messages('video', {
  dialogTitle: 'Export video',
  checkingSupport: 'Checking which formats this browser can encode…',
  exportFailed: (reason: Value) =>
    `${reason} Nothing was saved. Try another format or a smaller size.`,
  runUnreadable: (reason: Value) =>
    `The run could not be read (${reason}). Close this dialog and try again.`,
  webmHint: 'small, and plays in every browser',
  mp4Hint: 'fastest, for slides and video editors',
  gifHint: 'a short loop for a slide or web page',
  format: 'Format',
  frames: 'Frames',
  wholeRun: 'Whole run',
  currentStep: 'Current step',
  noCurrentStep: 'the current frame is not part of a step',
  namedStep: (name: Value) => `Step “${name}”`,
  frameRange: (first: Value, last: Value) => `${first} to ${last}`,
  customRange: 'Frames',
  firstFrame: 'First frame',
  rangeSeparator: 'to',
  lastFrame: 'Last frame',
  size: 'Size',
  frameRate: 'Frame rate',
  speed: 'Speed',
  theme: 'Theme',
  dark: 'dark',
  light: 'light',
  contentNote: 'The video shows the stage with the narration below it.',
  sweepNote: 'The video moves the slider from end to end, and pauses in each region.',
  captionFilesNote: 'Captions, chapters and a thumbnail are saved as separate files.',
  estimate: (duration: Value, size: Value) => `${duration}, about ${size}`,
  export: 'Export',
  progressWithEstimate: (done: Value, total: Value, percent: Value, remaining: Value) =>
    `Frame ${done} of ${total} (${percent}%), ${remaining} left`,
  progress: (done: Value, total: Value, percent: Value) =>
    `Frame ${done} of ${total} (${percent}%)`,
  keepOpenNote: 'The video is rendered in your browser. Keep this page open.',
  cancel: 'Cancel',
  gifPreviewName: 'Preview of the exported GIF',
  videoPreviewName: 'Preview of the exported video',
  gif: 'GIF',
  saveButton: (file: Value) => `Save ${file}`,
  exportAgainButton: 'Export another',
  close: 'Close',
  secondsLeft: (seconds: Value) => `${seconds} s left`,
  invalidRange: (last: Value) =>
    `Enter two frame numbers from 0 to ${last}, the smaller one first.`,
  gifTooLong: (minutes: Value) =>
    `A GIF can be at most ${minutes} min long. Choose fewer frames or a higher speed.`,
  videoTooLong: (minutes: Value) =>
    `A video can be at most ${minutes} min long. Choose fewer frames or a higher speed.`,
  noCanvas:
    'This browser cannot render videos because it lacks OffscreenCanvas. Use a current version of Chrome, Edge, Firefox or Safari.',
  onlyOverHttps: 'Video encoding requires a secure connection. Open this page over HTTPS.',
  noVideoEncoder:
    'This browser cannot encode video because it lacks VideoEncoder. Use a current version of Chrome, Edge, Firefox or Safari.',
  codecUnsupported: (codec: Value) => `This browser cannot encode ${codec}. Choose another format.`,
  codecFallback:
    'This browser cannot encode H.264 with these settings, so the video is VP9, which some players and editors cannot read in an MP4. Try a smaller size or another browser.',
  webmCodecs: 'VP9 or VP8',
  videoFile: 'video',
  captionsFile: 'captions',
  chaptersFile: 'chapters',
  chapterListFile: 'chapter list',
  thumbnailFile: 'thumbnail',
  posterFile: 'poster',
  transcriptFile: 'transcript',
});
