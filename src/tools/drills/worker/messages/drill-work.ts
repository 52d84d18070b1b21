import { messages, type Value } from '#i18n/messages';

export const drillWork = messages('drill-work', {
  unknownDrill: (id: string) => `There is no drill “${id}”. Choose one from the list of drills`,
  replaying: 'Replaying the drill…',
  grading: (number: Value, count: Value) => `Grading submission ${number} of ${count}…`,
  noLinks: 'The text has no submission link. Such a link contains #/submission/',
  tooManyLinks: (most: Value) => `Grade at most ${most} links, or 20 MB of text, at a time`,
});
