import { messages } from '../../../../i18n/messages';

/** The titles of the course's parts. */
export const courseParts = messages('course-parts', {
  part1: 'Part 1: Replicating a partition',
  part2: 'Part 2: Running a cluster',
});
