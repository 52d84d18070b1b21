import type { FrameIndex } from '#core/ids';
import { mostImportant } from '../importance';
import type { Mark } from '../mark';
import type { TrackHandle } from '../track-handle';
import { byGravity, stepsIn, type StepKind, type StoryStep } from './step';

/** A step of any other kind, such as a fault, has the mark of its deciding event. */
const MARKS: Partial<Record<StepKind, Mark>> = {
  loss: 'lost',
  duplicate: 'unknown',
  twoLeaders: 'learned',
  election: 'elected',
  leaderless: 'leaderless',
  truncation: 'truncated',
  shrink: 'isrShrank',
  expand: 'isrGrew',
  fenced: 'fenced',
  rejection: 'rejected',
  repair: 'started',
  stall: 'waiting',
  wait: 'waiting',
  advance: 'highWatermark',
  proposal: 'proposed',
  commit: 'acknowledged',
};

export function markOfStep({ rows }: TrackHandle, { main }: StoryStep): Mark {
  // A write that has timed out may still be committed.
  if (main.rejection?.error === 'REQUEST_TIMED_OUT') return 'unknown';
  return MARKS[main.kind] ?? rows.marks[main.frame] ?? 'routine';
}

/**
 * The mark of the frames after `after`, up to and including `to`: that of their gravest step, or else of their most important
 * event. An author also slows a link down to make its messages visible, so a step that only does that does not count.
 */
export function markOfFrames(track: TrackHandle, after: FrameIndex, to: FrameIndex): Mark {
  const steps = stepsIn(track.story, after, to).filter(({ main }) => main.frame > after);
  const isDelay = ({ main }: StoryStep): boolean =>
    track.rows.marks[main.frame] === 'link' &&
    [main.before, main.after].every(({ view }) =>
      view.links.every(({ state }) => state === 'open'),
    );
  const [gravest] = steps
    .filter((step) => !isDelay(step))
    .toSorted((one, other) => byGravity(one.main, other.main));
  if (gravest !== undefined) return markOfStep(track, gravest);
  const from = (steps.at(-1)?.main.frame ?? after) + 1;
  const frame = mostImportant(track.rows.importances, { from, to: to + 1 });
  const mark = track.rows.marks[frame ?? to] ?? 'routine';
  // Every write with acks=all waits for a moment. A longer wait is a step.
  return mark === 'waiting' ? 'append' : mark;
}
