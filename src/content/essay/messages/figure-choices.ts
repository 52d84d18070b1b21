import { messages } from '#i18n/messages';

/** The choices in the essay's figures, worded to stand without their question: on a slide, above a caption and as a video's title. */
export const figureChoices = messages('figure-choices', {
  'copies-one': 'Keep one copy',
  'copies-three': 'Keep three copies',
  'saved-leader': 'Say “saved” at once',
  'saved-everyone': 'Wait for all three brokers',
  'repeats-stored': 'Store every order',
  'repeats-recognized': 'Check for repeats',
  'waiting-everyone': 'Insist on all three copies',
  'waiting-others': 'Go on without the follower',
  'minimum-one': 'Require one broker',
  'minimum-two': 'Require two brokers',
  'minimum-three': 'Require three brokers',
  'election-unclean': 'Let the stale broker lead',
  'election-clean': 'Wait for the other two',
  'list-leader': 'The leader decides alone',
  'list-controller': 'The controller must agree',
  'truncation-watermark': 'Keep only what is committed',
  'truncation-epochs': 'Ask the new leader first',
});
