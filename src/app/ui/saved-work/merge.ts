import { ANSWERS_KEY, GOALS_KEY, PROGRESS_KEY, SOLVED_KEY, STEPS_START } from './keys';
import { fieldsOf, joinWords } from './parse';

type Merge = (ours: string, theirs: string) => string;

/** The beginnings of keys, and what to keep if two tabs or two browsers have each written a text. */
const MERGES = Object.entries<Merge>({
  [PROGRESS_KEY]: (ours, theirs) => {
    const fields = fieldsOf(ours);
    const finished = Object.entries(fields).filter(([, progress]) => progress === 'finished');
    return JSON.stringify({ ...fields, ...fieldsOf(theirs), ...Object.fromEntries(finished) });
  },
  [ANSWERS_KEY]: (ours, theirs) => JSON.stringify({ ...fieldsOf(theirs), ...fieldsOf(ours) }),
  [SOLVED_KEY]: joinWords,
  [GOALS_KEY]: joinWords,
  [STEPS_START]: joinWords,
  'isrscope.exercise-homework ': joinWords,
  'isrscope.drill/1 ': (ours, theirs) =>
    (fieldsOf(ours)['solution'] ?? null) === null ? theirs : ours,
  'isrscope.homework/1 ': (ours, theirs) => (fieldsOf(ours)['isSolved'] === true ? ours : theirs),
  'isrscope.homework-draft/1': (_, theirs) => theirs,
});

export const mergeOf = (key: string) => MERGES.find(([start]) => key.startsWith(start))?.[1];
