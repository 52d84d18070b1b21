import { expect, test } from 'vitest';
import { textOfCode } from '../src/files/link-code';
import { scenarios } from '../src/lessons/catalogue';
import { problemOf, readPlaylist } from '../src/app/features/playlists/playlist-file';
import { writePlaylist } from '../src/files/write-playlist';
import { openTab } from '../src/worker/testing/worlds';
import { expected, releasedText } from './release';

const { file, title, note, items } = expected.playlist;

test('the playlist file opens, complete, and every item still exists', async () => {
  const playlist = readPlaylist(releasedText(file));
  expect(playlist.title).toBe(title);
  expect(playlist.items).toHaveLength(items);
  expect(playlist.items.map((item) => item.note)).toContain(note);
  const { catalogue } = await openTab({ scenarios }).ask({ type: 'catalogue' });
  const known = catalogue.chapters.flatMap((chapter) => chapter.scenarios);
  for (const item of playlist.items) expect(problemOf(item, known)).toBeNull();
});

test('the playlist is written back as the released file', () => {
  expect(writePlaylist(readPlaylist(releasedText(file)))).toBe(releasedText(file));
});

test('the playlist link opens the same playlist', async () => {
  const code = releasedText('talk.link.txt').trim().replace('#/playlists/', '');
  expect(readPlaylist(await textOfCode(code))).toEqual(readPlaylist(releasedText(file)));
});
