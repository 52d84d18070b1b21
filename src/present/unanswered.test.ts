import { expect, test } from 'vitest';
import { framesOf, pictureOf } from '#app/drawing/stage/layout/testing/pictures';
import { errorIn } from '#core/flight';
import type { FrameData } from '#worker/protocol/index';
import { unanswered, withoutHint } from './unanswered';

const ERROR = 'FENCED_LEADER_EPOCH';
const showsError = ({ transition }: FrameData): boolean =>
  transition.flights.some(({ message }) => errorIn(message) === ERROR);

test('an error leaves the stage only under a question that offers it', async () => {
  const frames = (await framesOf('fence-a-stale-leader')).filter(showsError);
  expect(frames).not.toEqual([]);
  for (const frame of frames) {
    const moment = { before: null, frame, progress: 1 };
    expect(showsError(unanswered(moment, [ERROR]).frame)).toBe(false);
    expect(JSON.stringify(pictureOf(unanswered(moment, [ERROR])).cards)).not.toContain('FENCED');
    expect(unanswered(moment, ['acknowledged', null])).toBe(moment);
  }
});

test('the audience is not told to use the controls', () => {
  expect(withoutHint('Lost. Drag it.', 'Drag it.')).toBe(
    'Lost. What would give a different outcome?',
  );
});
