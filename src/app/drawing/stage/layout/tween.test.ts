import { expect, test } from 'vitest';
import { tween } from './tween';

test('lengths follow the time, and other values change half-way', () => {
  let share = 0.25;
  const { picture } = tween({
    from: { x: 0, offset: 1, text: 'one' },
    to: { x: 8, offset: 5, text: 'two' },
    share: () => share,
    isLinear: true,
  });
  expect(picture).toEqual({ x: 2, offset: 1, text: 'one' });
  share = 0.75;
  expect(picture).toEqual({ x: 6, offset: 5, text: 'two' });
});

test('marks are paired by their keys, and one without a partner fades', () => {
  const from = {
    marks: [
      { key: 'a', x: 0 },
      { key: 'b', x: 4 },
    ],
  };
  const to = {
    marks: [
      { key: 'b', x: 8 },
      { key: 'c', x: 20, enters: { x: 0 } },
    ],
  };
  expect(tween({ from, to, share: () => 0.25, isLinear: true }).picture.marks).toMatchObject([
    { key: 'b', x: 5 },
    { key: 'c', x: 5, opacity: 1 },
    { key: 'a', x: 0, opacity: 0.5 },
  ]);
});

test('what is equal in both keyframes stays the same object', () => {
  const from = { moving: { x: 0 }, standing: [{ x: 3 }] };
  const to = { moving: { x: 1 }, standing: [{ x: 3 }] };
  expect(tween({ from, to, share: () => 0.3 }).picture.standing).toBe(to.standing);
});
