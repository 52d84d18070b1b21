import { expect, test } from 'vitest';
import { tween } from './tween';

test('lengths move, and other values change half-way', () => {
  const motion = tween({
    from: { x: 0, offset: 1, text: 'one' },
    to: { x: 8, offset: 5, text: 'two' },
    isLinear: true,
  });
  expect(motion.at(0.25)).toEqual({ x: 2, offset: 1, text: 'one' });
  expect(motion.at(0.75)).toEqual({ x: 6, offset: 5, text: 'two' });
});

test('marks are paired by their keys, and one without a partner fades', () => {
  const from = [
    { key: 'a', x: 0 },
    { key: 'b', x: 4 },
  ];
  const to = [
    { key: 'b', x: 8 },
    { key: 'c', x: 20, enters: { x: 0 } },
  ];
  expect(tween({ from, to, isLinear: true }).at(0.25)).toMatchObject([
    { key: 'b', x: 5 },
    { key: 'c', x: 5, opacity: 1 },
    { key: 'a', x: 0, opacity: 0.5 },
  ]);
});

test('what is equal in both keyframes stays the same object', () => {
  const to = { moving: { x: 1 }, standing: [{ x: 3 }] };
  expect(tween({ from: { moving: { x: 0 }, standing: [{ x: 3 }] }, to }).at(0.3).standing).toBe(
    to.standing,
  );
});
