import { expect, onTestFinished, test } from 'vitest';
import { newSandbox } from '../../app/features/sandbox/new-sandbox';
import { NINE_DAYS } from '../../content/essay/bad-days';
import { clusterOf, KAFKA_DESIGN, producerConfigOf, type Design } from '../../content/essay/design';
import { FIGURES, SHOWN_IN_WORKBENCH, storyRequest } from '../../content/essay/figures';
import { writeLesson } from '../../files/lesson-format';
import { readAs } from '../../files/read-file';
import { choose, ENGLISH } from '../../i18n/messages';
import { openTab } from '../testing/worlds';
import { problemsOf } from '../../lessons/problems';
import { replayLesson } from '../lessons/replay-lesson';
import { replayOf } from '../lessons/review';
import { FIGURE_LESSONS } from '../../content/essay/figure-lessons';
import { dayLesson, figureLesson } from './day-lesson';
import { outcomeOf } from './replay';
import { sandboxFile } from './sandbox';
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

test.each(DESIGNS.flatMap((design) => NINE_DAYS.map((day) => ({ design, day }))))(
  'lesson %# tells all of $day and ends on its outcome',
  async (trial) => {
    const text = writeLesson(await dayLesson(trial));
    const lesson = readAs('lesson', { text, name: null });
    const track = await replayLesson(lesson);
    const { outcome, captions, result } = await storyOf(trial, SHOWN_IN_WORKBENCH);
    const [, ...texts] = lesson.steps.flatMap(({ beat }) => beat?.text ?? []);
    expect(problemsOf(lesson, replayOf(track))).toEqual([]);
    expect(outcomeOf(track)).toEqual(outcome);
    const names = lesson.steps.flatMap(({ beat }) => beat?.name ?? []);
    expect(names.join()).toMatch(/^Before,.*(Crash|Disk lost|Network fault).*,Outcome$/);
    expect(texts.join(' ')).toBe([...captions.map((caption) => caption.text), result].join(' '));
  },
);

test.each(FIGURE_LESSONS)(
  '$id plays its figure, whose other options are lessons too',
  async (each) => {
    const { trial, shown } = storyRequest(each.figure, each.option);
    const lesson = await figureLesson(each);
    const track = await replayLesson(lesson);
    expect(problemsOf(lesson, replayOf(track))).toEqual([]);
    expect(outcomeOf(track)).toEqual((await storyOf(trial, shown)).outcome);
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
  expect(run.beats.at(-1)?.text).toContain('商店');
});
