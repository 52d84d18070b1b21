import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { memoize } from 'es-toolkit';
import { expect, test } from 'vitest';
import { RELEASE_0_5 } from '#compatibility/release';
import { scenarioLoaders } from '#content/scenario-loaders';
import { defined } from '#sim/core/testing/defined';
import { textOfCode } from '#documents/files/link-code';
import { writeLesson } from '#documents/files/lesson-format';
import { linkRouteOf } from '#documents/files/link-route';
import { readAs } from '#documents/files/read-file';
import { writePlaylist } from '#documents/files/write-playlist';
import { lessonStepsOf } from '#documents/lessons/check';
import { isStep, type Playlist } from '#documents/lessons/playlist';
import type { Scenario } from '#documents/lessons/scenario';
import { isUserLessonId } from '#documents/lessons/user-lesson';
import { readPlaylist } from '#app/show/present/playlists/playlist-file';
import { replayLesson } from '#worker/lessons/replay-lesson';
import { figureLoaders } from '#worker/essay/figure-lessons';
import { upgradeLabel } from './renamed';
import { scenarioAt } from './scenario-versions';

const DATA = 'compatibility/data';
const FILES = readdirSync(DATA, { recursive: true, encoding: 'utf8' });

/** The questions of the Try its that changed their place, by the names under which 0.6 showed them. */
const QUESTIONS: Readonly<Record<string, string>> = {
  'leader-and-followers/try': 'How far does a follower fall behind?',
  'leader-and-followers/try2': 'You send “a”. How soon does it have three copies?',
  'deposed-leader-is-fenced/try': 'What happens to writes that reach an isolated leader?',
  'deposed-leader-is-fenced/try2':
    'Broker 1 asks to remove broker 2 from the ISR. How late may that request arrive?',
};

/** A figure's lesson is simulated whenever it is loaded. */
const builtIn = memoize(
  async (id: string) => await defined(scenarioLoaders.get(id) ?? figureLoaders.get(id))(),
);

async function expectKept(text: string, talk: Playlist & { lessons?: readonly Scenario[] }) {
  const written = (JSON.parse(text) as Playlist).items.filter(isStep);
  const steps = talk.items.filter(isStep);
  expect(steps.map(({ note }) => note)).toEqual(written.map(({ note }) => note || ''));
  for (const [at, { scenarioId, beat }] of steps.entries()) {
    const was = defined(written[at]);
    // From version 8 on, `try` is the Try it that was at `try2`.
    const named = was.beat === 'try' && text.includes('isrscope-playlist/8') ? 'try2' : was.beat;
    const question = QUESTIONS[`${was.scenarioId}/${named}`];
    expect(beat).toBe(question === undefined ? was.beat : 'try');
    const carried = talk.lessons?.find(({ id }) => id === scenarioId);
    // The browser stores a user's lessons apart from the talks.
    if (carried === undefined && isUserLessonId(scenarioId)) continue;
    const lesson = carried ?? (await builtIn(scenarioId));
    if (beat !== 'try') expect(lessonStepsOf(lesson).map(({ step }) => step.label)).toContain(beat);
    else if (question === undefined) expect(lesson.tryIt).toBeDefined();
    else expect(lesson.tryIt?.question).toBe(question);
  }
}

test.each(
  // A talk that 0.7.0 wrote is a document.
  FILES.filter((file) =>
    /(\.playlist\.json|(playlist|(?<!e2dd904c.)talk|slides)\.link\.txt)$/.test(file),
  ),
)('the talk %s keeps its steps and Try its', async (file) => {
  const content = readFileSync(join(DATA, file), 'utf8');
  const text = file.endsWith('.json')
    ? content
    : await textOfCode(defined(linkRouteOf(content)).id);
  await expectKept(text, readAs('playlist', { text, name: null }));
});

test.each(FILES.filter((file) => /^(?!e2dd904c).*(storage|\.work)\.json$/.test(file)))(
  'the talks in %s keep their steps and Try its',
  async (file) => {
    const talks: string[] = [];
    JSON.parse(readFileSync(join(DATA, file), 'utf8'), (_, value: unknown) => {
      if (typeof value === 'string' && value.includes('"isrscope-playlist/')) talks.push(value);
      return value;
    });
    expect(talks).not.toEqual([]);
    for (const text of talks) await expectKept(text, readPlaylist(text));
  },
);

const ITEM = { modelId: 'kafka', scenarioId: 'leader-and-followers', beat: 'try', note: '' };
const itemsOf = (fields: object) =>
  readAs('playlist', { text: JSON.stringify({ items: [ITEM], ...fields }), name: null }).items;

test('only a talk up to version 7 means the Try it that has moved', () => {
  const moved = itemsOf({ format: 'isrscope-playlist/7' });
  expect(moved).toEqual([{ ...ITEM, scenarioId: 'follower-gc-pause' }]);
  expect(readPlaylist(writePlaylist({ title: 'A talk', items: [ITEM] })).items).toEqual([ITEM]);
  expect(itemsOf({ format: 'isrscope-playlist/8' })).toEqual([ITEM]);
  expect(itemsOf({})).toEqual([ITEM]);
  expect(itemsOf({ items: [{ ...ITEM, beat: 'try2' }] })).toEqual([ITEM]);
});

test('the steps of a user’s lesson keep their names', async () => {
  const own = { ...ITEM, scenarioId: 'my-1', beat: 'try2' };
  const lessons: unknown[] = [JSON.parse(writeLesson(await builtIn(ITEM.scenarioId)))];
  const items = [ITEM, own];
  expect(itemsOf({ format: 'isrscope-playlist/7', items, lessons })).toEqual(items);
});

test.each(RELEASE_0_5.talkOnly)(
  'every released step of $id leads to its moment',
  async ({ id, frames, beats }) => {
    const lesson = await builtIn(id);
    const labels = beats.map(([label]) => upgradeLabel(id, label));
    expect(lessonStepsOf(lesson).map(({ step }) => step.label)).toEqual(
      expect.arrayContaining(labels),
    );
    // A stored branch has the commands of this version, and each further command would add a frame.
    const released = scenarioAt(lesson, 2, []);
    const track = await replayLesson(released);
    const frameOf = (label: string) =>
      track.lastFrameOf(released.steps.findIndex(({ beat }) => beat?.label === label) + 1);
    expect(labels.map(frameOf)).toEqual(beats.map(([, frame]) => frame));
    expect(track.frameCount).toBe(frames);
  },
);
