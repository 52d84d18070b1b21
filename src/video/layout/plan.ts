/** Everything that turns a script into a video, for both the export dialog and `npm run record`. */
export { chapterListOf, chaptersOf, cuesOf, vttOf } from './captions';
export { asMarkdown, printable } from './file-text';
export { readingMs, shotsOf } from './pacing';
export { beginningOf, videoMs, stillsOf, posterOf, thumbnailOf } from './frames';
export { bitrateOf } from './size';
export { clock, transcriptOf } from './transcript';
