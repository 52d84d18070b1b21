import { expect, test } from 'vitest';
import { GLYPHS } from './glyphs';
import { placedPath } from './placed-path';

test('points are scaled and moved, radii only scaled, and the flags of an arc stay', () => {
  expect(placedPath('M-1,2H3V-4Q0,1,2,3A5,5,0,1,1,-5,0ZM1,1', { x: 100, y: 10, size: 2 })).toBe(
    'M98,14H106V2Q100,12,104,16A10,10,0,1,1,90,10ZM102,12',
  );
});

test.each(Object.entries(GLYPHS))(
  'the glyph %s is written so that it can be placed',
  (_, { path }) => {
    expect(placedPath(path, { x: 0, y: 0, size: 1 })).toBe(path);
  },
);
