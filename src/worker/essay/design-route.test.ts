import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { newSandbox } from '#app/sandbox/new-sandbox';
import { NINE_DAYS } from '#content/essay/bad-days';
import { clusterOf, KAFKA_DESIGN, producerConfigOf, type Design } from '#content/essay/design';
import type { LinkedDesign } from '#content/essay/design-link';
import { FIGURES, SHOWN_IN_WORKBENCH, talkRequest } from '#content/essay/figures';
import { writeLesson } from '#documents/files/lesson-format';
import { readAs } from '#documents/files/read-file';
import { choose, ENGLISH } from '#base/i18n/texts';
import { openTab } from '../testing/worlds';
import { problemsOf } from '#documents/lessons/problems';
import { replayLesson } from '../lessons/replay-lesson';
import { replayOf } from '../lessons/review';
import { FIGURE_LESSONS } from '#content/essay/figure-lessons';
import { dayLesson, figureLesson } from './day-lesson';
import { frameData } from '#analysis/frames/frame-data';
import { scriptOf } from '#analysis/frames/subject/script';
import { caseCount } from '#testing/random-cases';
import { flightsIn } from './figure-frames';
import { outcomeOf } from './replay';
import { sandboxFile } from './design-route';
import { storyOf } from './story';

const CARELESS: Design = {
  copies: '3',
  acks: '1',
  repeats: 'stored',
  minIsr: '1',
  election: 'unclean',
  shrink: 'leader',
  truncation: 'watermark',
};
const DESIGNS: readonly Design[] = [KAFKA_DESIGN, CARELESS, { ...KAFKA_DESIGN, copies: '1' }];

test.each(DESIGNS)(
  'sandbox %# has the design’s settings and the clients of a new sandbox',
  (design) => {
    const { config } = readAs('run', { text: sandboxFile(design), name: null });
    const usual = newSandbox().config;
    expect(config).toMatchObject(clusterOf(design));
    expect(config).toMatchObject({ clients: 'clients' in usual && usual.clients });
    expect(config).toMatchObject({
      clients: { producers: [{ config: producerConfigOf(design) }] },
    });
  },
);

async function expectLessonOfDay(trial: LinkedDesign): Promise<void> {
  const text = writeLesson(await dayLesson(trial));
  const lesson = readAs('lesson', { text, name: null });
  const track = await replayLesson(lesson);
  const { outcome, captions, result } = await storyOf(trial, SHOWN_IN_WORKBENCH);
  const [, ...texts] = lesson.steps.flatMap(({ beat }) => beat?.text ?? []);
  expect(problemsOf(lesson, replayOf(track))).toEqual([]);
  expect(outcomeOf(track)).toEqual(outcome);
  const names = lesson.steps.flatMap(({ beat }) => beat?.name ?? []);
  expect(names.join()).toMatch(/^Before,.*(crashes|Disk fault|Network fault).*,Outcome$/);
  const narration = texts.join(' ');
  for (const { text } of captions.filter(({ text }) => /crash|cut off|fails|“saved”/.test(text)))
    expect(narration).toContain(text);
  expect(texts.at(-1)).toContain(result);
}

// The careless design has the most to tell.
test.each(NINE_DAYS)('the lesson of %s tells its faults and ends on its outcome', async (day) => {
  await expectLessonOfDay({ design: CARELESS, day });
});

test.each(DESIGNS.filter((design) => design !== CARELESS))(
  'so does that of any day with $copies copies and acks=all',
  async (design) => {
    const anyDay = fc.noBias(fc.constantFrom(...NINE_DAYS));
    await fc.assert(
      fc.property(anyDay, (day) => expectLessonOfDay({ design, day })),
      { numRuns: caseCount(2) },
    );
  },
);

/** What the picture must have where a headline has these words. */
const MARKS = [
  ['crashes', /crashed/],
  ['delete', /truncation.*LogTruncated/],
  ['asks the controller', /"kind":"AlterPartition"/],
  ['rejects', /"check":\{/],
] as const;

test.each(FIGURE_LESSONS)(
  '$id plays its figure, whose other options are lessons too',
  async (each) => {
    const { trial, shown } = talkRequest(each.figure, each.option);
    const lesson = await figureLesson(each);
    const track = await replayLesson(lesson);
    expect(problemsOf(lesson, replayOf(track))).toEqual([]);
    const { outcome, captions } = await storyOf(trial, shown);
    expect(outcomeOf(track)).toEqual(outcome);
    const script = scriptOf(lesson, track, lesson.steps.length);
    const frames = track
      .frames({ from: 0, to: track.frameCount })
      .map((frame) => frameData(track, frame, { columns: 8, script }));
    const stops = lesson.steps.flatMap(({ beat }, at) =>
      beat?.label.startsWith('event') ? { ...beat, frame: frames[track.lastFrameOf(at + 1)] } : [],
    );
    expect(stops.map(({ text }) => text)).toEqual(captions.map(({ text }) => text));
    for (const { text: headline, frame } of stops) {
      const pictured = JSON.stringify([
        frame?.view.brokers.map(({ state }) => state),
        frame?.transition.flights,
        frame?.subject,
      ]);
      for (const [, mark] of MARKS.filter(([words]) => headline.includes(words)))
        expect(pictured, headline).toMatch(mark);
    }
    const isAboutEpochs = each.key === 'list-controller';
    expect(stops.some(({ text }) => text.startsWith('The controller rejects'))).toBe(isAboutEpochs);
    expect(
      flightsIn(frames).some(
        ({ message, check }) => check !== null || message.kind === 'AlterPartition',
      ),
    ).toBe(isAboutEpochs);
    expect(
      FIGURE_LESSONS.filter(({ figure }) => figure === each.figure)
        .map(({ option }) => option)
        .sort(),
    ).toEqual(Object.keys(FIGURES[each.figure]?.options ?? {}).sort());
  },
);

test('a figure’s lesson is the same run in another language', async () => {
  onTestFinished(() => {
    choose(ENGLISH);
  });
  const tab = openTab();
  const request = { type: 'openScenario', scenarioId: 'invent-copies-one', at: 'outcome' } as const;
  const { runId } = (await tab.ask(request)).run;
  await tab.ask({ type: 'language', language: 'zh' });
  const { run } = await tab.ask({ type: 'openRun', runId, frame: 0 });
  expect(run.steps.at(-1)?.text).toContain('商店');
});
