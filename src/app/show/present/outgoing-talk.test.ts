import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { lessonOfTalk } from '#documents/files/outgoing';
import { lessonStepsOf } from '#documents/lessons/check';
import type { PlaylistItem } from '#documents/lessons/playlist';
import type { Scenario } from '#documents/lessons/scenario';
import { asUserLesson } from '#documents/lessons/user-lesson';
import { caseCount, SEED } from '#testing/random-cases';
import { talk, useTalkClock } from './testing/talk';

useTalkClock();

const DECISION = { slide: 'decision', heading: 'Which?', text: 'One\nOther', note: '' } as const;

/** What the audience reads on each press, where the press comes to rest, and the question there. */
async function presented(items: readonly PlaylistItem[], lesson: Scenario) {
  const { press, watch, navigation, presentation } = await talk(items, 0, [lesson]);
  const presses = [];
  for (let pictures = await watch(); ; pictures = await press()) {
    const { question, steps, at, cue } = navigation;
    presses.push({
      read: presentation.slide?.heading ?? captionsIn(pictures, lesson),
      rest: presentation.slide ?? pictures.at(-1),
      name: steps[at]?.name,
      choices: question?.choices.map(({ label }) => label),
      right: question?.right,
    });
    if (cue?.kind === 'result') await navigation.document?.loadCases(cue);
    if (navigation.isAtEnd(1)) return presses;
  }
}

/** The author's captions that stay for more than one paint, as the last one does. The others describe the cluster at the moments of the paints. */
function captionsIn(pictures: readonly { caption: string }[], lesson: Scenario) {
  const lasting = pictures
    .map(({ caption }) => caption)
    .filter((caption, at) => caption === (pictures[at + 1]?.caption ?? caption));
  const texts = lessonStepsOf(lesson).map(({ step }) => step.text);
  return [...new Set(lasting)].filter((caption) => texts.some((text) => text.startsWith(caption)));
}

const course = scenarios.filter(({ chapter }) => chapter === 'The course');

/** Talks that carry a lesson's steps in order, backwards, far apart, after a decision, or only its Try it. */
function talksOf(lesson: Scenario): readonly (readonly PlaylistItem[])[] {
  const steps = lessonStepsOf(lesson).map(({ step }) => step.label);
  const item = (label = 'try') => ({
    modelId: lesson.modelId,
    scenarioId: lesson.id,
    beat: label,
    note: '',
  });
  const title = { ...DECISION, slide: 'title' } as const;
  return [
    [title, item(steps[1]), item(steps[2])],
    [title, item(steps[3]), item(steps[1])],
    [title, item(steps[0]), item(steps.at(-2))],
    [title, item(steps[1]), DECISION, item(steps[4]), item(steps[2])],
    [title, item()],
  ];
}

test.each(course)('the part of $id that a talk carries is not cut any further', (given) => {
  const lesson = asUserLesson(given, 'my-1');
  for (const items of talksOf(lesson)) {
    const part = lessonOfTalk(lesson, items);
    expect(lessonOfTalk(part, items)).toEqual(part);
  }
});

const drawn = await fc.sample(fc.noBias(fc.constantFrom(...course)), {
  seed: SEED,
  numRuns: caseCount(1),
});

test.each(drawn)('the part of $id that a talk carries plays the same', async (given) => {
  const lesson = asUserLesson(given, 'my-1');
  for (const items of talksOf(lesson))
    expect(await presented(items, lessonOfTalk(lesson, items))).toEqual(
      await presented(items, lesson),
    );
});
