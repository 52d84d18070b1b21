// Nothing shows a lesson beyond its first question that the learner has not answered.
import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { CHAPTER_LESSONS, EXPERIMENT } from '#content/chapter';
import { COURSE_PARTS } from '#content/course/order';
import { replayed } from '#content/testing/replayed';
import { defined } from '#sim/core/testing/defined';
import { lessonPicture } from '#worker/home/requests';
import type { RunContext } from '#worker/runs/run-context';
import { questionsIn } from '#analysis/scenarios/questions';
import { metric } from '../testing/metrics';
import {
  all,
  button,
  click,
  expectAbsent,
  expectText,
  find,
  load,
  open,
  tab,
  textOf,
} from '../testing/user';

const lessonOf = (id: string) => defined(scenarios.find((lesson) => lesson.id === id));

async function questionsOf(id: string) {
  const lesson = lessonOf(id);
  return questionsIn(lesson, await replayed(id), lesson.steps.length);
}

/** Saves an answer to every question of a lesson, as an earlier visit would have. */
async function answerAll(id: string): Promise<void> {
  const answers = (await questionsOf(id)).map(({ commandNumber, askedAt }) => [
    `${id} ${commandNumber}`,
    { given: '1', right: '1', frame: askedAt },
  ]);
  localStorage.setItem('isrscope.answers/1', JSON.stringify(Object.fromEntries(answers)));
}

// The first lesson draws one partition, and the second a whole cluster.
test.each(['leader-and-followers', 'restarting-a-cluster'])(
  'the inspector waits for each question of %s',
  async (id) => {
    for (const { askedAt } of await questionsOf(id)) {
      for (const frame of [Math.max(0, askedAt - 1), askedAt]) {
        await open(`#/kafka/${id}/${frame}`);
        for (const part of ['Invariants', 'Upcoming', 'Events']) await tab(part);
        await expectText('events', 'would give away an answer');
        await expectText('invariants-fold', /^Invariants ?This would give away an answer/);
        await expectAbsent('next');
        const numbers = [...(await find('events')).querySelectorAll('.number')].map(textOf);
        expect(Math.max(...numbers.map(Number))).toBeLessThanOrEqual(askedAt);
      }
    }
  },
);

test('the metrics count no lost record until the question about it is answered', async () => {
  await open('#/kafka/unclean-leader-election/reused');
  await tab('All metrics');
  await expectText('metrics', 'The number of lost records appears once');
  expect(textOf(await find('metrics'))).not.toContain('acknowledged and lost');
  await click(button(/^Next/, 'step-buttons'));
  await click(button('a, b', 'caption'));
  await find('guess-verdict');
  await tab('All metrics');
  await expect.poll(() => metric('acknowledged and lost')).toBe('1');
});

test('like the timeline, the story names the step after a question once that is answered', async () => {
  await open('#/kafka/unclean-leader-election/reused');
  await click(button(/^Next/, 'step-buttons'));
  const choice = await button('a, b', 'caption');
  expect(textOf(await find('story'))).not.toContain('The loss is permanent');
  await click(choice);
  await find('guess-verdict');
  await click(button(/Back/, 'step-buttons'));
  await button('a, b', 'caption');
  await expectText('story', 'The loss is permanent');
});

test.each(COURSE_PARTS)(
  'the recap of part $number has only the takeaways of answered lessons',
  async ({ lessons, recap }) => {
    const [answered] = lessons;
    await answerAll(answered);
    await load(recap);
    const rows = [...(await find('recap-lessons')).children];
    const shown = lessons.filter((_, at) => rows[at]?.querySelector('p') !== null);
    expect(shown).toEqual([answered]);
  },
);

test.each(CHAPTER_LESSONS)(
  'the chapter’s picture of $id comes before its questions',
  async ({ id }) => {
    const context = {
      scenarios: { find: () => Promise.resolve(lessonOf(id)) },
    } as unknown as RunContext;
    const { frame } = await lessonPicture(context, { scenarioId: id });
    expect(frame.index).toBeLessThanOrEqual(defined((await questionsOf(id))[0]).askedAt);
  },
);

test('the chapter lists the experiment’s steps up to its first question, and all once they are answered', async () => {
  const { steps } = lessonOf(EXPERIMENT.id);
  const stepsIn = (commands: number) =>
    1 + steps.slice(0, commands).filter(({ beat }) => beat !== undefined).length;
  const listed = () => all('experiment-steps')[0]?.children.length;
  await load('#/chapter');
  await expect
    .poll(listed)
    .toBe(stepsIn(defined((await questionsOf(EXPERIMENT.id))[0]).askedBefore - 1));
  await answerAll(EXPERIMENT.id);
  await load('#/chapter');
  await expect.poll(listed).toBe(stepsIn(steps.length));
  expect([...document.querySelectorAll('samp')].map(textOf)).toEqual([
    'initial ISR: [1, 2]',
    'after leader-only append: [1]',
    'acks=all precheck: NOT_ENOUGH_REPLICAS',
    'after follower catch-up: [1, 2] HW: 1',
    'promoted leader/epoch: 2 1',
    'stale request: FENCED_LEADER_EPOCH',
  ]);
});
