/** The few events that tell a run's story, in a row above the bands. */
import { groups } from 'd3';
import type { Highlight } from '#core/subject';
import { byImportance, IMPORTANCE } from '#engine/importance';
import type { Mark } from '#engine/mark';
import type { Overview } from '#worker/protocol/index';
import t from '#texts/timeline';
import { labelWidth } from './layout';
import { MARK_SPACING, placeMarks, type PlacedMark } from './marks';
import type { FrameScale } from './scale';

/** The key marks, each with the message that names it. */
const NAMES = {
  highWatermark: 'highWatermarkKey',
  isrShrank: 'isrShrankKey',
  isrGrew: 'isrGrewKey',
  elected: 'electedKey',
  leaderless: 'leaderlessKey',
  refused: 'refusedKey',
  fetchRejected: 'refusedKey',
  controllerRefused: 'refusedKey',
  truncated: 'truncatedKey',
  lost: 'lostKey',
} as const;
const HIGHLIGHTS: Partial<Record<Mark, Highlight>> = {
  highWatermark: 'highWatermark',
  isrShrank: 'isr',
  isrGrew: 'isr',
};
/** Between the middle of a mark and its words. The playhead's handle has that radius. */
const WORDS_GAP = 12;
/** Under steady load, the high watermark's marks would fill the row. They need this many px each. */
const WATERMARK_ROOM = 32;

export function isKey({ mark, importance }: Overview['marks'][number]): boolean {
  // A fetch that fails as a symptom has timed out, or has its mark where it was rejected.
  return mark in NAMES || (mark === 'fetchFailed' && importance >= IMPORTANCE.failure);
}

export function isIntroduced(
  { mark }: Overview['marks'][number],
  withheld: readonly Highlight[],
): boolean {
  return !withheld.some((highlight) => highlight === HIGHLIGHTS[mark]);
}

/** Each mark has its name after it, or else before it, where no other mark and no fast-forward is in the way. From `until` on, a name could give an answer away. */
export function withWords(
  marks: readonly PlacedMark[],
  others: readonly { x: number; width: number }[],
  { scale, until }: { scale: FrameScale; until: number },
): readonly PlacedMark[] {
  const taken = [
    ...others,
    ...marks.map(({ x }) => ({ x: x - MARK_SPACING / 2, width: MARK_SPACING })),
  ];
  return marks.map((mark) => {
    if (!(mark.mark in NAMES) || mark.frame >= until) return mark;
    const text = t()[NAMES[mark.mark as keyof typeof NAMES]];
    const width = labelWidth(text);
    const x = [mark.x + WORDS_GAP, mark.x - WORDS_GAP - width].find(
      (left) =>
        left >= scale.left &&
        left + width <= scale.right &&
        taken.every((other) => other.x >= left + width || other.x + other.width <= left),
    );
    if (x === undefined) return mark;
    taken.push({ x: x - WORDS_GAP, width: width + 2 * WORDS_GAP });
    return {
      ...mark,
      words: { text, isBefore: x < mark.x, x: mark.x + Math.sign(x - mark.x) * WORDS_GAP },
    };
  });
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
