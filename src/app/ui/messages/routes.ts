import { messages } from '#i18n/messages';

/** The titles of the content pages, and errors in the syntax of a URL. */
export const routes = messages('routes', {
  cannotBeDecoded: (text: string) => `“${text}” cannot be decoded`,
  tooManyParts: (rest: string) => `“${rest}” is not expected after the model, scenario and frame`,
  invalidName: (name: string) => `“${name}” is not a valid name`,
  invalidFrame: (at: string) => `“${at}” is not a frame number`,
  kips: 'What each KIP changed',
  versus: 'MiniKafka versus Kafka',
  compare: 'Comparison',
  questions: 'Questions',
  fidelity: 'How accurate is this?',
  rules: 'Rules',
  playlists: 'Talks',
  glossary: 'Glossary',
  handout: 'Handout',
  transcript: 'Transcript',
  home: 'See how Kafka replication works',
  recap: 'Course recap',
  chapter: 'MiniKafka, chapter 6: ISR and fencing',
  library: 'Learn',
  sandbox: 'Sandbox',
  teach: 'Teach',
  'your-cluster': 'Your cluster',
});
