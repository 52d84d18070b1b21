import { expect, test } from 'vitest';
import { INTERNALS } from '#core/internals';
import { phoneStageHeight, stageLayout } from '#app/drawing/stage/layout/layout';
import {
  brokerZoom,
  presentationScale,
  PROJECTOR_STAGE,
  readableHeight,
  zoomTo,
  TRY_STAGE_SHARE,
} from './audience-view';
import { sizeOfText } from './text-size';

const projector = { ...PROJECTOR_STAGE, scale: presentationScale(PROJECTOR_STAGE) };

test.each([1, 3, 6])('%i brokers fit at 1280x720 with type of 20 px', (count) => {
  const brokers = Array.from({ length: count }, (_, at) => at + 1);
  for (const internals of [[], INTERNALS]) {
    expect(14 * stageLayout({ ...projector, brokers, internals }).scale).toBeCloseTo(20);
  }
});

test.each([false, true])(
  'a small stage scrolls only to keep type of 11 px (keepsScale: %s)',
  (keepsScale) => {
    const room = { width: 384, scale: 1, phone: true, keepsScale, brokers: [1, 2, 3] };
    const heightIn = (height: number) => readableHeight({ ...room, height }, phoneStageHeight(3));
    expect(heightIn(330)).toBe(330);
    const type = 14 * stageLayout({ ...room, height: heightIn(120) }).scale;
    expect(type).toBeGreaterThan(10.99);
    expect(type).toBeLessThan(12);
  },
);

test('the type grows with the projector', () => {
  expect(14 * presentationScale({ width: 3840, height: 1560 })).toBeCloseTo(60);
});

test('a zoom shows the whole lane and never what is outside of the stage', () => {
  for (const hasController of [true, false]) {
    const size = { ...projector, brokers: [1, 2, 3, 4, 5, 6], hasController };
    const { lanes, scale } = stageLayout(size);
    for (const { brokerId, box } of lanes) {
      const { times, x, y } = brokerZoom({ ...size, broker: brokerId });
      expect(times).toBeGreaterThan(1);
      expect(Math.max(x, y)).toBeLessThanOrEqual(0);
      expect(x + size.width * times).toBeGreaterThanOrEqual(size.width - 1e-9);
      expect(y + size.height * times).toBeGreaterThanOrEqual(size.height - 1e-9);
      const factor = scale * times;
      expect(Math.min(box.x * factor + x, box.y * factor + y)).toBeGreaterThanOrEqual(0);
      expect((box.x + box.width) * factor + x).toBeLessThanOrEqual(size.width);
      expect((box.y + box.height) * factor + y).toBeLessThanOrEqual(size.height);
    }
  }
  const box = { x: 100, y: 50, width: 400, height: 100 };
  const { times, x } = zoomTo(box, { width: 800, height: 400 });
  expect([times, box.x * times + x]).toEqual([2, 0]);
});

test('a zoom of a stage that scrolls shows the lane in the part that is seen', () => {
  const room = { width: 400, height: 600, seen: 300, scale: 1, phone: true };
  for (const broker of [1, 2, 3]) {
    const zoom = brokerZoom({ ...room, brokers: [1, 2, 3], hasController: true, broker });
    const { lanes } = stageLayout({ ...room, brokers: [1, 2, 3] });
    const lane = lanes.find(({ brokerId }) => brokerId === broker)?.box;
    if (lane === undefined) throw new Error('no lane');
    expect(lane.y * zoom.times + zoom.y).toBeGreaterThanOrEqual(0);
    expect((lane.y + lane.height) * zoom.times + zoom.y).toBeLessThanOrEqual(room.seen);
  }
});

test('long captions use a smaller font', () => {
  const question = 'The leader still waits. What will its high watermark be?';
  expect(sizeOfText(question, { height: 68 })).toBe(31);
  expect(sizeOfText(question.repeat(5), { height: 68 })).toBe(20);
});

test.each([
  { brokers: [1, 2, 3, 4] },
  { brokers: [1, 2, 3], hasController: false, hasConditions: true },
])('beside a chart, stage %# keeps its cards and its type', (contents) => {
  const size = { width: 691, height: 720 * TRY_STAGE_SHARE, scale: 20 / 14, keepsScale: true };
  expect(stageLayout({ ...size, ...contents })).toMatchObject({ hasCards: true, scale: 20 / 14 });
});
