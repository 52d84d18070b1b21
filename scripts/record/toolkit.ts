/** The TypeScript that video.mjs uses. It is loaded as one bundle, so that all of it shares the chosen language. */
export * from '../../src/video/layout/plan';
export { linesOf } from '../../src/video/layout/captions';
export { cardOf, playlistCard, publicLink } from '../../src/video/layout/cards';
export { shotsOfCard } from '../../src/video/layout/pacing';
export { videoCaptions } from '../../src/video/messages/video-captions';
export { linkProblem } from '../../src/files/slide-link';
export { loadLanguage } from '../../src/i18n/load';
export { choose } from '../../src/i18n/messages';
export { siteUrlOf } from '../../src/site/document';
export { writeJoinedVideo } from './join';
export { prepareSpeech, scriptText } from './speech/narration';
export { soundtrackOf } from './speech/soundtrack';
