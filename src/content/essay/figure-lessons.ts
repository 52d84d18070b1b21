/** The essay's figures that a talk can play. Each choice is a lesson, which the worker makes from the figure's run. */
import t from '#texts/figure-choices';

/** The options of figures.ts. Their order differs, so that the safe choice is not always the second. */
const OPTIONS = [
  'copies-one',
  'copies-three',
  'saved-leader',
  'saved-everyone',
  'repeats-stored',
  'repeats-recognized',
  'waiting-others',
  'waiting-everyone',
  'minimum-one',
  'minimum-two',
  'minimum-three',
  'election-clean',
  'election-unclean',
  'list-leader',
  'list-controller',
  'truncation-epochs',
  'truncation-watermark',
] as const;

/** The labels of the steps at which a day begins and ends. */
export const DAY_LABELS = { first: 'before', last: 'outcome' } as const;

/** Saved talks name these ids. */
export const FIGURE_LESSONS = OPTIONS.map((key) => {
  const [figure = '', option = ''] = key.split('-');
  return { id: `invent-${key}`, key, figure, option, title: (): string => t()[key] };
});

export function isFigureLesson(id: string): boolean {
  return FIGURE_LESSONS.some((lesson) => lesson.id === id);
}
