import { counted } from '#i18n/counted';
import { messages } from '#i18n/messages';

/** Items in the list of what a work file has added. */
export const addedHomework = messages('added-homework', {
  practice: (count: number) => `Practice in ${counted(count, 'drill')}`,
  homeworkDrills: (count: number) => `Homework in ${counted(count, 'drill')}`,
  homeworkChallenges: (count: number) => `Homework in ${counted(count, 'challenge')}`,
  names: (count: number) => `Your name for ${counted(count, 'homework link')}`,
  assignments: (count: number) => `${counted(count, 'challenge')} assigned as homework`,
  draft: 'The homework that you are setting',
});
