import { globSync, readFileSync } from 'node:fs';
import { isEqual, uniqWith } from 'es-toolkit';
import { expect, test } from 'vitest';
import { Session } from '#app/run/session.svelte.ts';
import { realSimulator } from '#app/run/testing/real-simulator';
import { scenarioLoaders } from '#content/scenario-loaders';
import { readLessonFile } from '#documents/files/lesson-file';
import { textOfCode } from '#documents/files/link-code';
import { writeMarkdown } from '#documents/files/markdown/write';
import { readAs } from '#documents/files/read-file';
import { lessonStepsOf } from '#documents/lessons/check';
import { isSlide, slideLines } from '#documents/lessons/playlist';
import { linesOf, shownBlocks } from '#documents/lessons/slide';
import { documentOfPlaylist } from '#documents/migrations/talk-document';
import { convertStoredTalk } from '#app/show/present/playlists/own-talk';
import { playlistStore } from '#app/show/present/playlists/store.svelte.ts';
import { MemoryKeyValue } from '#worker/storage/memory-key-value';

/** The texts of all talks in a file, a link or a dump of storage. */
async function talksIn(text: string): Promise<readonly string[]> {
  const [, code] = /^\S*#\/playlists\/(\S+)\s*$/.exec(text) ?? [];
  if (code !== undefined) return [await textOfCode(code)];
  const texts = [text];
  if (text.startsWith('{'))
    JSON.parse(text, (_, value: unknown) => {
      if (typeof value === 'string') texts.push(value);
      return value;
    });
  return texts.filter((each) => /^{\s*"format": ?"isrscope-playlist\//.test(each));
}

const talks: { path: string; text: string }[] = [];
for (const path of globSync('compatibility/data/*/*.{json,link.txt}'))
  for (const text of await talksIn(readFileSync(path, 'utf8'))) talks.push({ path, text });

test('the talks of files, links and storage are found', () => {
  expect(talks.length).toBeGreaterThanOrEqual(28);
  const versions = talks.map(({ text }) => /isrscope-playlist\/(\d+)/.exec(text)?.[1]);
  expect(versions).toEqual(expect.arrayContaining(['1', '2', '3', '4', '5', '6', '7', '8']));
});

test.each(talks)('a talk in $path becomes a document that has all of it', async ({ text }) => {
  const playlist = readAs('playlist', { text, name: null });
  const document = documentOfPlaylist(playlist);
  const { lesson } = await readLessonFile({ text: writeMarkdown(document), name: 'talk.md' });
  expect(lesson).toEqual(document);

  expect([lesson.title, lesson.lessons ?? []]).toEqual([playlist.title, playlist.lessons]);
  const kept = lessonStepsOf(lesson).map(({ step }) => {
    const { include, notes = '', slide, name } = step;
    if (include) return [notes, include.scenario, include.from, include.to];
    const blocks = shownBlocks(step.blocks ?? [], lesson);
    const picture = blocks.find((block) => block.of === 'picture');
    const code = blocks.find((block) => block.of === 'code')?.text;
    const link = blocks.find((block) => block.of === 'link')?.href;
    return [notes, slide, name, linesOf(blocks), code, link, picture?.data, picture?.description];
  });
  expect(kept).toEqual(
    playlist.items.map((item) => {
      if (!isSlide(item)) return [item.note, item.scenarioId, item.beat, item.beat];
      const { note, slide, heading, code, link, picture } = item;
      return [
        note,
        slide,
        heading,
        slideLines(item),
        code,
        link,
        picture?.data,
        picture?.description,
      ];
    }),
  );
});

// A release often has the same talk as a file, as a link and in its storage.
const playlists = uniqWith(
  talks.map(({ path, text }) => ({ path, playlist: readAs('playlist', { text, name: null }) })),
  (one, other) => isEqual(one.playlist, other.playlist),
);

test.each(playlists)(
  'Edit stores that document in place of the talk in $path',
  async ({ playlist }) => {
    const store = new MemoryKeyValue();
    const options = { loaders: scenarioLoaders, openStore: () => Promise.resolve(store) };
    const newTab = () => new Session(realSimulator(undefined, options).simulator);
    playlistStore.put('p-talk', playlist);
    const id = await convertStoredTalk(newTab(), 'p-talk', playlist);
    expect(playlistStore.find('p-talk')).toBeNull();
    const file = await newTab().request({ type: 'exportMarkdown', id });
    const { lesson } = await readLessonFile(file);
    expect(lesson).toEqual(documentOfPlaylist(playlist, lesson.minutes));
  },
);
