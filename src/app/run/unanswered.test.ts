// Nothing on the screen gives an answer away. This asks every built-in question, and reads the cards.
import { expect, test } from 'vitest';
import { clusterContentOf } from '#drawing/stage/content/cluster';
import type { Surroundings } from '#drawing/stage/content/content';
import { contentOf } from '#drawing/stage/content/partition';
import { keyframeAt } from '#drawing/stage/motion/keyframe';
import { framesOf } from '#drawing/stage/testing/frames';
import { scenarios } from '#content/catalogue';
import { STAGE_COLUMNS } from '#base/limits';
import { defined } from '#sim/core/testing/defined';
import cards from '#texts/cards';
import type { QuestionInfo } from '#analysis/reports/index';
import { openTab } from '#worker/testing/worlds';
import type { Moment } from '#drawing/moment';
import { beforeAnswers, hasAskedLoss } from './unanswered';

async function opened(scenarioId: string) {
  const tab = openTab({ scenarios });
  const { run } = await tab.ask({ type: 'openScenario', scenarioId, at: 0 });
  const frames = await framesOf(scenarioId);
  const momentOf = ({ askedAt }: QuestionInfo): Moment => ({
    before: null,
    frame: defined(frames[askedAt]),
    progress: 1,
  });
  return { run, momentOf };
}

/** What the stage shows at the end of a phase, by default at rest. */
function shownAt(moment: Moment, phase = moment.frame.transition.phases.length): Surroundings {
  const keyframe = keyframeAt(moment, phase, false);
  return moment.frame.cluster ? clusterContentOf(keyframe) : contentOf(keyframe, STAGE_COLUMNS);
}

/**
 * The lines that name an error among the choices, the fate of a record on which the choices differ, or what a read will get. Any
 * verdict on the rule card counts too.
 */
function tellingRows(moment: Moment, { about, choices }: QuestionInfo): string[] {
  const { producer, consumer, rule } = shownAt(moment);
  const lists = choices.flatMap(({ answer }) => (Array.isArray(answer) ? [answer] : []));
  const disputed = lists.flat().filter((value) => !lists.every((list) => list.includes(value)));
  const errors = choices.flatMap(({ answer }) => /^[A-Z_]+$/.exec(String(answer)) ?? []);
  // A range or a count can stand for any record.
  const mayBeDisputed = (chip: string) =>
    disputed.some((value) => /[–×]/.test(chip) || chip.split(',').includes(String(value)));
  const lines = [producer, consumer]
    .flatMap((card) => card?.lines ?? [])
    .filter(
      ({ chip, text, error = '' }) =>
        errors.includes(error) ||
        (mayBeDisputed(chip) &&
          [cards().lost, cards().sentAndLost, cards().notOnLeader].includes(text)) ||
        (about.of === 'readValues' && text === cards().readable && chip !== '?'),
    )
    .map(({ chip, text }) => `${chip} ${text}`);
  return [...lines, ...(rule?.verdict && rule.verdict !== '?' ? [rule.verdict] : [])];
}

test.each(scenarios.map(({ id }) => id))('%s gives no answer away', async (id) => {
  const { run, momentOf } = await opened(id);
  for (const question of run.questions) {
    expect(
      tellingRows(beforeAnswers(momentOf(question), run.questions, question), question),
    ).toEqual([]);
  }
});

test.each([
  ['unclean-leader-election', 'values', /^b .*lost/],
  ['min-insync', 'readValues', /^\d+ readable/],
])('the usual picture of %s would answer its question on %s', async (id, about, row) => {
  const { run, momentOf } = await opened(id);
  const question = defined(run.questions.find((each) => each.about.of === about));
  expect(tellingRows(momentOf(question), question)).toContainEqual(expect.stringMatching(row));
});

test('on the way to a question, no moving picture announces the loss that it asks about', async () => {
  const { run } = await opened('unclean-leader-election');
  const frames = (await framesOf('unclean-leader-election')).slice(0, run.questions[1]?.askedAt);
  const lossesWith = (questions: readonly QuestionInfo[]) =>
    frames.filter((frame, at) => {
      const moment = beforeAnswers(
        { before: frames[at - 1] ?? null, frame, progress: 0.3 },
        questions,
        null,
      );
      return frame.transition.phases.some((_, phase) =>
        /\blost\b/.test(JSON.stringify(shownAt(moment, phase))),
      );
    }).length;
  expect(lossesWith(run.questions)).toBe(0);
  expect(lossesWith(run.questions.slice(0, 1))).toBeGreaterThan(0);
});

test('a moment that hides a loss follows the progress of the given one', async () => {
  const { run } = await opened('unclean-leader-election');
  const frames = await framesOf('unclean-leader-election');
  const frame = defined(frames.find((each) => hasAskedLoss(each, run.questions)));
  const given = { before: null, frame, progress: 0 };
  const shown = beforeAnswers(given, run.questions, null);
  given.progress = 1;
  expect(shown.frame).not.toBe(frame);
  expect(shown).toMatchObject({ progress: 1, phase: frame.transition.phases.length });
});

test('an error leaves the stage only under a question that offers it', async () => {
  const { run, momentOf } = await opened('fence-a-stale-leader');
  const question = defined(run.questions[1]);
  const showsError = (choices: QuestionInfo['choices']) =>
    JSON.stringify(
      shownAt(beforeAnswers(momentOf(question), run.questions, { ...question, choices })),
    ).includes('FENCED_');
  expect(showsError(question.choices)).toBe(false);
  expect(showsError(question.choices.slice(0, 1))).toBe(true);
});
