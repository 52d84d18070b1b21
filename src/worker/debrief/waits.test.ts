import { range } from 'd3';
import { beforeAll, describe, expect, test } from 'vitest';
import { sandboxWith, wait } from '#app/features/sandbox/testing/sandbox-with';
import type { Command } from '#core/command';
import type { MessageView } from '#core/view';
import { whyWaiting } from '#engine/story/why-waiting';
import { obstacleOf } from '#engine/story/words/telling';

describe('after every broker has crashed, lost records and restarted', () => {
  let answers: readonly { obstacle: string; messages: readonly MessageView[] }[] = [];
  beforeAll(async () => {
    const track = await sandboxWith({}, [
      ...[1, 2, 3].map((node): Command => ({ type: 'crash', node, keep: 2 })),
      wait(15_000),
      ...[1, 2, 3].map((node): Command => ({ type: 'start', node })),
    ]);
    const restarted = track.frameCount;
    track.perform(wait(12_000));
    answers = range(restarted, track.frameCount).flatMap((frame) => {
      const whyNot = whyWaiting(track, 'producer', frame);
      const { messages } = track.frame(frame).after.view;
      return whyNot === null ? [] : { obstacle: obstacleOf(whyNot), messages };
    });
  });

  test('a write is said to be in flight only while it is', () => {
    const proofs = answers
      .filter(({ obstacle }) => obstacle.includes('in flight'))
      .map(({ messages }) => messages.some(({ kind }) => kind.includes('Produce')));
    expect([...new Set(proofs)]).toEqual([true]);
  });

  test('no broker is said to have every committed record', () => {
    const obstacles = answers.map(({ obstacle }) => obstacle).join();
    expect(obstacles).toContain('no leader can be elected');
    expect(obstacles).not.toContain('to have every committed record');
  });
});
