import { describe, expect, it } from 'vitest';
import { frameScale } from './scale';
import { offsetLines, valueAt } from './offset-lines';
import { chapterOverview } from './testing/chapter';

const row = { top: 70, bottom: 110 };
const { top, bottom } = row;
const scale = frameScale({ left: 134, width: 1100, frames: 11 });

describe('offsetLines', () => {
  it('steps at the left edge of the frame, HW at the bottom of the row while it is 0', () => {
    const { highWatermark } = offsetLines(chapterOverview, row, scale, 11);
    const numbers = highWatermark.path
      .match(/[\d.]+/g)
      ?.map(Number)
      .slice(0, 6);
    expect(numbers).toEqual([134, bottom - 1.5, 534, bottom - 1.5, 534, top + 5]);
  });

  it('draws LEO above HW where both have one value', () => {
    const { logEndOffset } = offsetLines(chapterOverview, row, scale, 11);
    expect(logEndOffset.path.endsWith(`L1234,${top + 1.5}`)).toBe(true);
  });

  it('writes values after their steps, inside the row', () => {
    const { logEndOffset, highWatermark } = offsetLines(chapterOverview, row, scale, 11);
    expect(logEndOffset.values).toMatchObject([{ frame: 1, value: 1, x: 238 }]);
    expect(highWatermark.values).toMatchObject([{ frame: 4, value: 1, x: 538 }]);
    for (const { y } of [...logEndOffset.values, ...highWatermark.values]) {
      expect(y).toBeGreaterThan(top + 7);
      expect(y).toBeLessThanOrEqual(bottom + 1);
    }
  });

  it('leaves out values that have no room before the next step', () => {
    const dense = {
      ...chapterOverview,
      frames: 100,
      logEndOffset: Array.from({ length: 100 }, (_, frame) => ({ frame, value: frame })),
    };
    const narrow = frameScale({ left: 134, width: 500, frames: 100 });
    expect(offsetLines(dense, row, narrow, 100).logEndOffset.values).toHaveLength(0);
  });

  it('has a gap and no value while nobody leads', () => {
    const levels = [1, null, 1].map((value, index) => ({ frame: 2 * index, value }));
    const { logEndOffset } = offsetLines(
      { ...chapterOverview, logEndOffset: levels },
      row,
      scale,
      11,
    );
    const y = top + 1.5;
    expect(logEndOffset.path).toBe(`M134,${y}L334,${y}M534,${y}L1234,${y}`);
    expect(logEndOffset.values.map(({ frame }) => frame)).not.toContain(2);
  });

  it('draws nothing for a run without values', () => {
    const empty = { ...chapterOverview, logEndOffset: [], highWatermark: [] };
    expect(offsetLines(empty, row, scale, 11).logEndOffset.path).toBe('');
  });
});

describe('valueAt', () => {
  it('is the value of the last step up to the frame', () => {
    const levels = chapterOverview.highWatermark;
    expect([0, 3, 4, 10].map((frame) => valueAt(levels, frame))).toEqual([0, 0, 1, 1]);
    expect(valueAt([], 3)).toBeNull();
  });
});
