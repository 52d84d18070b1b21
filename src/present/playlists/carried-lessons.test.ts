import { expect, test } from 'vitest';
import { Session } from '#app/run/session.svelte.ts';
import { realSimulator } from '#app/run/testing/real-simulator';
import { defined } from '#core/testing/defined';
import { textOfCode } from '#files/link-code';
import { readAs } from '#files/read-file';
import { readShareCode, writeShareCode } from '#files/share-code';
import {
  markersIn,
  NOTES,
  PLANTED_LESSON,
  plantedTalk,
  SHOWN_BY_LESSON,
  SHOWN_BY_TALK,
} from '#files/testing/planted';
import { isStep } from '#lessons/playlist';
import { adoptPlaylist, playlistCodeOf, playlistFileOf } from './carried-lessons';
import { playlistProblem } from './labels';
import { linkedPlaylist } from './linked-playlist';

async function author() {
  const session = new Session(realSimulator().simulator);
  const { lessons, ...file } = readAs('playlist', { text: plantedTalk(), name: null });
  const talk = await adoptPlaylist(
    session,
    { ...file, lessons: lessons.slice(0, 1) },
    { keep: true },
  );
  const code = await playlistCodeOf(session, talk, { withNotes: false });
  return { session, talk, code, id: defined(talk.items.find(isStep)).scenarioId };
}

test('a talk’s file has everything, and its link only what it shows', async () => {
  const { session, talk, code } = await author();
  expect(markersIn(await playlistFileOf(session, talk))).toEqual(
    [...markersIn(PLANTED_LESSON), ...NOTES, '@heading'].sort(),
  );
  expect(markersIn(await textOfCode(code))).toEqual(SHOWN_BY_TALK);
  const recipient = new Session(realSimulator().simulator);
  const { playlist } = await linkedPlaylist(recipient, code, { keep: true });
  expect(playlistProblem(defined(recipient.catalogue), defined(playlist))).toBeNull();
});

test('a link that its author saves uses the whole lesson, and adds no shorter one', async () => {
  const { session, code, id } = await author();
  const { text } = await session.request({ type: 'exportLesson', id });
  await linkedPlaylist(session, code, { keep: false });
  const { playlist } = await linkedPlaylist(session, code, { keep: true });
  expect(playlist?.items.find(isStep)?.scenarioId).toBe(id);
  expect((await session.request({ type: 'ownLessons' })).entries).toMatchObject([{ id }]);
  expect(await session.request({ type: 'exportLesson', id })).toMatchObject({ text });
});

test('a lesson’s link or embed lacks what only its editor shows, even if made from an older link', async () => {
  const { session, id } = await author();
  const older = { text: PLANTED_LESSON, lessonText: null, frame: 0, checksum: '00000000' };
  for (const from of [id, defined(await writeShareCode(older))]) {
    const portable = await session.request({ type: 'portableId', id: from, frame: null });
    expect(markersIn((await readShareCode(defined(portable.id))).text)).toEqual(SHOWN_BY_LESSON);
  }
});
