import { expect, test } from 'vitest';
import { Pools } from './pools';

test('equal lists are one array, however they are printed', () => {
  const pools = new Pools();
  const id = pools.sortedId('10,2, 1');
  expect(pools.list(id)).toEqual([1, 2, 10]);
  expect([pools.sortedId('2,1,10'), pools.orderedId('1, 2, 10')]).toEqual([id, id]);
  const others = ['10,2,1', '1,2', '', '0', '-1,9999999999'];
  expect(others.map((text) => pools.list(pools.orderedId(text))?.join())).toEqual(others);
  const long = Array.from({ length: 30 }, (_, index) => index);
  expect(pools.list(pools.sortedId(long.toReversed().join()))).toEqual(long);
});

test('holds 750,000 different lists, and finds them again', () => {
  const pools = new Pools();
  const textOf = (index: number) =>
    `${index % 100},${Math.floor(index / 100) % 100},${Math.floor(index / 10_000)}`;
  for (let index = 0; index < 750_000; index++) pools.orderedId(textOf(index));
  expect(pools.isFull).toBe(false);
  const indexes = [0, 511, 512, 99_999, 749_999];
  expect(indexes.map((index) => pools.orderedId(textOf(index)))).toEqual(indexes);
});
