import { messages } from '#i18n/messages';

/** The titles of the course's parts. */
export const courseParts = messages('course-parts', {
  partition: 'Part 1: Replicating a partition',
  cluster: 'Part 2: Running a cluster',
});
