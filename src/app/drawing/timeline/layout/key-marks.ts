/** The few events that tell a run's story, in a row above the bands. */
import { groups } from 'd3';
import { byImportance, IMPORTANCE } from '#engine/importance';
import type { Mark } from '#engine/mark';
import type { Overview } from '#worker/protocol/index';
import { MARK_SPACING, placeMarks, type PlacedMark } from './marks';
import type { FrameScale } from './scale';

const KEY_MARKS: readonly Mark[] = [
  'highWatermark',
  'isrShrank',
  'isrGrew',
  'elected',
  'leaderless',
  'refused',
  'fetchRejected',
  'controllerRefused',
  'truncated',
  'lost',
];
/** Under steady load, the high watermark's marks would fill the row. They need this many px each. */
const WATERMARK_ROOM = 32;

export function isKey({ mark, importance }: Overview['marks'][number]): boolean {
  // A fetch that fails as a symptom has timed out, or has its mark where it was rejected.
  return KEY_MARKS.includes(mark) || (mark === 'fetchFailed' && importance >= IMPORTANCE.failure);
}

/** In order. Close marks of one kind become one. Others make room for each other, and the least important go if they cannot. */
export function keyMarksOf(marks: Overview['marks'], scale: FrameScale): readonly PlacedMark[] {
  const shown = marks.filter((each) => isKey(each) && scale.shows(each.frame));
  const candidates = groups(shown, ({ mark }) => mark).flatMap(([mark, same]) =>
    mark === 'highWatermark' && same.length * WATERMARK_ROOM > scale.right - scale.left
      ? []
      : placeMarks(same, scale),
  );
  let kept: readonly PlacedMark[] = [];
  for (const mark of candidates.toSorted(byImportance)) {
    const more = [...kept, mark].sort((one, other) => one.frame - other.frame);
    const fits = spread(more, scale).every(
      ({ x }, place) => Math.abs(x - (more[place]?.x ?? x)) <= 2 * MARK_SPACING,
    );
    if (fits) kept = more;
  }
  return spread(kept, scale);
}

function spread(marks: readonly PlacedMark[], { right }: FrameScale): readonly PlacedMark[] {
  let least = -Infinity;
  return marks.map((mark, place) => {
    const x = Math.min(Math.max(mark.x, least), right - (marks.length - 1 - place) * MARK_SPACING);
    least = x + MARK_SPACING;
    return { ...mark, x };
  });
}
