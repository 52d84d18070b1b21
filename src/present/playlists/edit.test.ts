import { expect, test } from 'vitest';
import { isStep, type Playlist } from '#lessons/playlist';
import { inserted, moved, noted, titled, withItems, without } from './edit';

const item = (label: string) => ({ modelId: 'm', scenarioId: 's', beat: label, note: '' });
const list: Playlist = { title: 'T', items: ['a', 'b', 'c'].map(item) };
const steps = ({ items }: Playlist) =>
  items
    .filter(isStep)
    .map(({ beat }) => beat)
    .join('');

test('items are moved by one place and stay at the ends', () => {
  expect([moved(list, 0, 1), moved(list, 2, -1), moved(list, 1, 1)].map(steps)).toEqual([
    'bac',
    'acb',
    'acb',
  ]);
  expect([moved(list, 0, -1), moved(list, 2, 1), moved(list, 9, 1)].map(steps)).toEqual([
    'abc',
    'abc',
    'abc',
  ]);
});

test('items are added and taken out, notes and title changed; the playlist itself stays', () => {
  expect(steps(withItems(list, [item('d')]))).toBe('abcd');
  expect(withItems(list, Array(500).fill(item('x')) as []).items).toHaveLength(200);
  expect(steps(without(list, 1))).toBe('ac');
  expect(noted(list, 1, 'look').items[1]?.note).toBe('look');
  expect(noted(list, 1, 'x'.repeat(9_999)).items[1]?.note).toHaveLength(2_000);
  expect([titled(list, ' New ').title, titled(list, '  ').title]).toEqual(['New', 'T']);
  expect(steps(list)).toBe('abc');
});

test('a removed item is put back in its place, unless the playlist is full', () => {
  expect(steps(inserted(without(list, 1), 1, item('b')))).toBe('abc');
  expect(steps(inserted(list, 9, item('d')))).toBe('abcd');
  const full = withItems(list, Array(500).fill(item('x')) as []);
  expect(inserted(full, 0, item('d'))).toBe(full);
});
