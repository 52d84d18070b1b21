import { expect, test } from 'vitest';
import { kafkaFrames } from '../../../../../worker/testing/opened';
import type { FrameData } from '../../../../../worker/protocol';
import { logGrid } from '../columns';
import { kafkaDesktop } from '../../../../run/testing/kafka-frames';
import { kafkaMiniMap } from './mini-map';

function hasMap(frame: FrameData): boolean {
  const layout = kafkaDesktop([1, 2, 3]);
  const moment = { before: null, frame, progress: 1 };
  return kafkaMiniMap(moment, layout, { ...logGrid(moment, layout), first: 1 }) !== null;
}

test('the mini-map gives way to an operator’s message, unless it holds the window', async () => {
  const frames = await kafkaFrames('fetch-without-epoch');
  const electing = frames.filter(({ view }) =>
    view.messages.some(({ kind }) => kind.startsWith('ElectLeaders')),
  );
  expect(electing).not.toEqual([]);
  expect(frames.filter((frame) => !hasMap(frame))).toEqual(electing);
  expect(electing.every((frame) => hasMap({ ...frame, held: { from: 0, to: 6 } }))).toBe(true);
});
