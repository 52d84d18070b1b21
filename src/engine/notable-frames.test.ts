import { expect, test } from 'vitest';
import { kafkaDefinition } from '#models/kafka/definition';
import { openTrack } from '#models/load';
import { notableFrames } from './notable-frames';

test('the notable frames of a failover have its faults and its election, and no passing of time', async () => {
  const track = await openTrack('kafka', kafkaDefinition.defaultConfig);
  track.perform({ type: 'disconnect', node: 1 });
  track.perform({ type: 'advanceClock', ms: 2 });
  track.perform({ type: 'crash', node: 1 });
  track.perform({ type: 'reconnect', node: 1 });
  track.perform({ type: 'advanceClock', ms: 20_000 });
  const frames = notableFrames(track.rows);
  const marks = frames.map((frame) => track.rows.marks[frame]);
  expect(marks.slice(0, 5)).toEqual(['open', 'link', 'crashed', 'link', 'elected']);
  expect(marks).toHaveLength(6);
  expect(marks).not.toContain('clock');
  const { event, before, after } = track.frame(frames[3] ?? 0);
  expect(track.sentenceOf(event, before.view, after.view)).toBe(
    'Broker 1 is still down, but its network links are restored.',
  );
});
