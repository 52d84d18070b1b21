/** What the stage says must be true of the frame. */
import { range } from 'd3';
import { expect, test } from 'vitest';
import type { Command } from '#core/command';
import { defined } from '#core/testing/defined';
import type { FrameData } from '#worker/protocol/index';
import { framesOf, sandboxFrames, stepsIn } from '../testing/frames';
import { contentOf } from './partition';

const contentAt = (frame: FrameData) =>
  contentOf({ frame, flights: frame.transition.flights, isStop: true }, 7);

async function after(command: Command) {
  const commands: Command[] = [{ type: 'advanceClock', ms: 600 }, command];
  const frames = await framesOf('dead-follower', { commands, isFreePlay: true });
  const step = frames.findLast(({ summary, index }) => summary?.isStep && summary.frame === index);
  return contentAt(defined(step));
}

test('a disconnected follower names its link, and the rule card says what follows', async () => {
  const { rows, rule } = await after({ type: 'disconnect', node: 3, peer: 1 });
  expect(rows.map(({ status }) => status.text)).toEqual(['Leader', 'Follower', 'No link to 1']);
  expect(rule?.verdict).toBe('Broker 3 cannot fetch');
});

test('a question hides a rule that is about something else', async () => {
  const frame = defined((await framesOf('dead-follower'))[0]);
  expect(contentAt({ ...frame, asked: 'highWatermark' }).rule?.verdict).toBe('?');
  expect(contentAt({ ...frame, asked: 'error' }).rule).toBeNull();
});

test('in random runs, a step about a rejection has that rejection on its rule card', async () => {
  const runs = await Promise.all(range(1, 14).map((seed) => sandboxFrames(3 + (seed % 3), seed)));
  const rejections = runs
    .flatMap(stepsIn)
    .filter(({ summary }) => /^(Broker \d|The controller) rejects/.test(summary?.sentence ?? ''));
  expect(new Set(rejections.map(({ rule }) => rule.verdict.kind))).toEqual(new Set(['rejects']));
});

test('in random runs, the producer waits for the ISR only with records that a broker has', async () => {
  const runs = await Promise.all(range(1, 7).map((seed) => sandboxFrames(3, seed)));
  const isStored = runs.flat().flatMap((frame) => {
    const values = frame.view.brokers.flatMap(({ log }) => log.records.map(({ value }) => value));
    return defined(contentAt(frame).producer)
      .lines.filter(({ text, selection }) => text === 'waiting for ISR' && selection === undefined)
      .map(({ chip }) => values.includes(chip.split(/[,–]/).at(-1) ?? ''));
  });
  expect(new Set(isStored)).toEqual(new Set([true]));
});
