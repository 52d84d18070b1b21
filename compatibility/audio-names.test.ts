import { describe, expect, test } from 'vitest';
import { recordingName } from '#video/recorder/speech/recordings';
import { linesOf } from '#video/layout/captions';
import { shotsOf } from '#video/layout/pacing';
import { scriptOfRun } from '#video/script-of-run';
import { sweepOf } from '#video/try-sweep';
import { Session } from '#app/run/session.svelte.ts';
import { realSimulator } from '#app/run/testing/real-simulator';
import { scenarios } from '#content/catalogue';
import { defined } from '#core/testing/defined';
import type { Language } from '#i18n/languages';
import { distinct, RELEASE_0_4, RELEASES_SINCE_0_4, type Release } from './release';

// These are the steps of `record --script` without a browser. e2e/compatibility.spec.ts runs the command itself.

/** The file names by language and folder. A Try it's folder is `LESSON.try` or `LESSON.try-OPTION`. */
const recordedBy = (release: Release) =>
  release.json(`../${release.commit}-audio.json`) as Record<
    Language,
    Record<string, readonly string[]>
  >;

async function spokenLines(language: Language, scenarioId: string, at: 0 | 'try') {
  // A script needs the catalogue, which is much cheaper with one scenario.
  const only = scenarios.filter(({ id }) => id === scenarioId);
  const session = new Session(realSimulator(undefined, { scenarios: only }).simulator);
  await session.request({ type: 'language', language });
  await session.open({ type: 'openScenario', scenarioId, at });
  const script =
    at === 'try'
      ? (await sweepOf(session, defined(session.run))).script
      : await scriptOfRun(session);
  return linesOf(shotsOf(defined(script), 1));
}

test('the own lesson keeps its audio file names', async () => {
  const release = RELEASE_0_4;
  const { audioFiles } = defined(release.commands().find(({ args }) => args[0] === 'record'));
  const lines = await spokenLines('en', release.link('lesson').replace('#/kafka/', ''), 0);
  expect(lines.map(recordingName)).toEqual(audioFiles);
});

describe.each(['en', 'zh'] as const)('in %s', (language) => {
  const videos = distinct(
    RELEASES_SINCE_0_4.flatMap((release) => Object.entries(recordedBy(release)[language])),
  );

  test.each(videos.filter(([folder]) => !folder.includes('.try')))(
    '%s keeps its audio file names',
    async (id, names) => {
      const lines = await spokenLines(language, id, 0);
      expect(lines.map(recordingName)).toEqual(names);
      expect(lines.every(({ text }) => /\p{Script=Han}/u.test(text))).toBe(language === 'zh');
    },
  );

  // Each of these runs every position of a slider.
  test.each(videos.filter(([folder]) => folder.includes('.try')))(
    '%s keeps its audio file names @full',
    async (folder, names) => {
      const lines = await spokenLines(language, folder.replace(/\.try.*/, ''), 'try');
      expect(lines.map(recordingName)).toEqual(names);
    },
  );
});
