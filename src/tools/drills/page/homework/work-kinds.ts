import type * as v from 'valibot';
import type { WorkKind } from '#app/run/work-kind';
import { joinWords, parseSaved } from '#app/ui/saved-work/parse';
import { nameSchema } from '../../attempt';
import { combineDrills, DRILL_FORMAT, drillSchema } from '../drill-record';
import { ASSIGNMENT_KEY } from './assignments';
import { DRAFT_KEY, draftSchema } from './draft';
import t from '#texts/added-homework';
import {
  challengeSchema,
  combineChallenges,
  CORRECTION_FORMAT,
  correctionSchema,
  HOMEWORK_FORMAT,
} from './student';

const fits = (schema: v.GenericSchema) => (text: string) => parseSaved(text, schema) !== null;

const drill = { isValid: fits(drillSchema), combine: combineDrills };

/** What drills and homework put into a work file. */
export const WORK_KINDS: readonly WorkKind[] = [
  {
    keys: new RegExp(`^${DRILL_FORMAT} practice `),
    ...drill,
    label: (count) => t().practice(count),
  },
  { keys: new RegExp(`^${DRILL_FORMAT} `), ...drill, label: (count) => t().homeworkDrills(count) },
  {
    keys: new RegExp(`^${HOMEWORK_FORMAT} \\S*$`),
    isValid: fits(nameSchema),
    label: (count) => t().names(count),
  },
  {
    keys: new RegExp(`^${CORRECTION_FORMAT} `),
    isValid: fits(correctionSchema),
    label: (count) => t().corrections(count),
  },
  {
    keys: new RegExp(`^${HOMEWORK_FORMAT} `),
    isValid: fits(challengeSchema),
    combine: combineChallenges,
    label: (count) => t().homeworkChallenges(count),
  },
  {
    keys: new RegExp(`^${ASSIGNMENT_KEY} `),
    isValid: (text) => /^[\w. -]+$/.test(text),
    combine: joinWords,
    itemsOf: (text) => text.split(' '),
    label: (count) => t().assignments(count),
  },
  { keys: new RegExp(`^${DRAFT_KEY}$`), isValid: fits(draftSchema), label: () => t().draft },
];
