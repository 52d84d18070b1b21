import { describe, expect, test } from 'vitest';
import { PLAYLIST_ITEMS_MAX } from '#base/limits';
import { readAs } from '#documents/files/read-file';
import { isStep, type Playlist } from '#documents/lessons/playlist';
import { problemOf } from '#documents/files/playlist-problem';
import { readPlaylist } from './playlist-file';
import { writePlaylist } from '#documents/files/write-playlist';

const playlist: Playlist = {
  title: 'Losing a leader',
  items: [
    { modelId: 'kafka', scenarioId: 'leader-crash', beat: 'crash', note: '' },
    { modelId: 'kafka', scenarioId: 'slow-follower', beat: 'send b', note: 'Ask “who waits?”' },
  ],
};

/** The file's text after a change of what it holds. */
function changed(change: (value: Record<string, unknown>) => void): string {
  const value = JSON.parse(writePlaylist(playlist)) as Record<string, unknown>;
  change(value);
  return JSON.stringify(value);
}

/** Item `at` with other fields. */
const withItem = (at: number, fields: Record<string, unknown>): string =>
  changed((value) => {
    const items = value['items'] as Record<string, unknown>[];
    items[at] = { ...items[at], ...fields };
  });

describe('a playlist as a text', () => {
  test('comes back as it was, one item a line', () => {
    const text = writePlaylist(playlist);
    expect(readPlaylist(text)).toEqual(playlist);
    expect(text.split('\n')).toHaveLength(9);
    const empty = { title: 'Empty', items: [] };
    expect(readPlaylist(writePlaylist(empty))).toEqual(empty);
  });

  test.each([
    ['file', 'is not valid JSON', '{"format"'],
    [
      'format',
      'open the talk in a newer version',
      changed((value) => (value['format'] = 'isrscope-playlist/10')),
    ],
    ['format', '“isrscope-run/1” is not', changed((value) => (value['format'] = 'isrscope-run/1'))],
    ['title', 'is missing', changed((value) => delete value['title'])],
    ['title', 'fewer than 1 character', changed((value) => (value['title'] = ''))],
    ['items', 'is not a list', changed((value) => (value['items'] = 7))],
    ['items', `more than ${PLAYLIST_ITEMS_MAX} items`, manyItems()],
    ['items[1].beat', '7 is not a string', withItem(1, { beat: 7 })],
    ['items[0].scenarioId', 'is missing', withItem(0, { scenarioId: undefined })],
    ['items[1].note', 'more than 2000 characters', withItem(1, { note: 'x'.repeat(2_001) })],
    ['items[0].color', 'is not a known field', withItem(0, { color: 'red' })],
  ])('names %s where it %s', (field, reason, text) => {
    expect(() => readPlaylist(text)).toThrow(
      expect.objectContaining({ field, reason: expect.stringContaining(reason) as string }),
    );
  });
});

describe('slides', () => {
  const slide = { slide: 'summary', heading: '<b>Sum</b>', text: 'One\nTwo', note: '' } as const;
  const withSlide = (fields: object): string =>
    changed((value) => (value['items'] = [{ ...slide, ...fields }]));

  test('are read back, from storage and from a file', () => {
    const talk = { ...playlist, items: [slide, ...playlist.items] };
    const text = writePlaylist(talk);
    expect(readPlaylist(text)).toEqual(talk);
    expect(readAs('playlist', { text, name: null })).toEqual({ ...talk, lessons: [] });
  });

  test('may be typed in any letter case, without their optional fields', () => {
    const text = '{"items": [{"Slide": "Title", "HEADING": "Hello"}]}';
    expect(readAs('playlist', { text, name: null }).items).toEqual([
      { slide: 'title', heading: 'Hello', text: '', note: '' },
    ]);
  });

  test.each([
    ['items[0].slide', 'You may mean “section”', { slide: 'secton' }],
    ['items[0].slide', 'is missing', { slide: undefined }],
    ['items[0].heading', 'is missing', { heading: undefined }],
    ['items[0].heading', 'more than 80 characters', { heading: 'x'.repeat(81) }],
    ['items[0].text', 'more than 500 characters', { text: 'x'.repeat(501) }],
    ['items[0].beat', 'no such field', { beat: 'crash' }],
  ])('an error names %s: %s', (field, reason, fields) => {
    expect(() => readAs('playlist', { text: withSlide(fields), name: null })).toThrow(
      expect.objectContaining({ field, reason: expect.stringContaining(reason) as string }),
    );
  });

  test('with a blank heading or too many lines are marked', () => {
    expect(problemOf({ ...slide, text: 'a\n\n'.repeat(6) }, [])).toBeNull();
    expect(problemOf({ ...slide, text: 'a\n'.repeat(7) }, [])?.reason).toBe(
      'has more than 6 lines',
    );
    expect(problemOf({ ...slide, heading: ' ' }, [])?.field).toBe('heading');
  });
});

function manyItems(): string {
  const [item] = playlist.items.filter(isStep);
  return changed((value) => {
    value['items'] = Array.from({ length: PLAYLIST_ITEMS_MAX + 1 }, () => ({
      modelId: item?.modelId,
      scenarioId: item?.scenarioId,
      beat: item?.beat,
    }));
  });
}

test('an item that this version does not know is named by its field', () => {
  const known = [{ id: 'leader-crash', modelId: 'kafka', steps: [{ label: 'crash' }] }];
  const item = { modelId: 'kafka', scenarioId: 'leader-crash', beat: 'crash', note: '' };
  expect(problemOf(item, known)).toBeNull();
  expect(problemOf({ ...item, beat: 'x' }, known)?.field).toBe('beat');
  expect(problemOf({ ...item, modelId: 'x' }, known)?.field).toBe('modelId');
  expect(problemOf({ ...item, scenarioId: 'x' }, known)?.field).toBe('scenarioId');
});
