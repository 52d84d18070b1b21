import { describe, expect, it } from 'vitest';
import { FONT_SIZE, firstThatFits, labelWidth, layoutOf, type Layout } from './layout';

function layoutFor(brokers: number, detailed = false): Layout {
  const names = Array.from({ length: brokers }, (_, row) => `Broker ${row + 1}`);
  return layoutOf({ width: 1176, names, detailed, touch: false });
}

describe('layoutOf', () => {
  it('is 104 px high for up to three brokers, and stays slim for six', () => {
    expect([1, 2, 3].map((brokers) => layoutFor(brokers).height)).toEqual([104, 104, 104]);
    expect(layoutFor(6).height).toBeLessThan(140);
  });

  it.each([1, 2, 3, 4, 5, 6])(
    'stacks rows that can hold their type, with %i brokers',
    (brokers) => {
      const { bands, details, ticksTop } = layoutFor(brokers, true);
      const rows = [...bands, ...(details === null ? [] : [details.offsets, details.events])];
      expect(rows).toHaveLength(brokers + 2);
      rows.forEach(({ top, bottom }, index) => {
        expect(bottom - top).toBeGreaterThan(FONT_SIZE);
        expect(bottom).toBeLessThanOrEqual(rows[index + 1]?.top ?? ticksTop);
      });
    },
  );

  it('has the offset and event rows only when detailed', () => {
    expect(layoutFor(3).details).toBeNull();
  });

  it('makes room for the longest name', () => {
    const names = ['Broker 1', 'Broker 100001'];
    const { left } = layoutOf({ width: 390, names, detailed: false, touch: true });
    expect(left).toBeGreaterThan(labelWidth('Broker 100001'));
  });
});

it('firstThatFits gives a whole text or none', () => {
  const texts = ['leader, epoch 0', 'leader'];
  expect([200, 60, 20].map((room) => firstThatFits(texts, room))).toEqual([...texts, null]);
});
