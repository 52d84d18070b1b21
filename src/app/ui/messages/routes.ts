import { messages } from '../../../i18n/messages';

/** The titles of the content pages, and errors in the syntax of a URL. */
export const routes = messages('routes', {
  cannotBeDecoded: (text: string) => `“${text}” cannot be decoded`,
  isMoreThanModel: (value: string) => `“${value}” is more than model, scenario and frame`,
  isNotAName: (model: string) => `“${model}” is not a name`,
  isNotAFrame: (at: string) => `“${at}” is not a frame number`,
  whatEachKipChanged: 'What each KIP changed',
  questions: 'Questions',
  checkedAgainst: 'Checked against',
  rules: 'Rules',
  playlists: 'Playlists',
  glossary: 'Glossary',
  transcript: 'Transcript',
  library: 'Scenarios',
});
