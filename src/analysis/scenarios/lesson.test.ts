import { expect, onTestFinished, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { defined } from '#sim/core/testing/defined';
import { gradeQuestions } from '#documents/lessons/grading';
import { loadLanguageAndLessons } from '#content/load-language';
import { choose, ENGLISH } from '#base/i18n/texts';
import { replayed } from '#content/testing/replayed';
import { lessonOf } from './lesson';

const played = await Promise.all(
  scenarios.map(async (scenario) => ({ scenario, track: await replayed(scenario.id) })),
);

function questionsOf(runs: typeof played) {
  return runs.flatMap(({ scenario, track }) => lessonOf(scenario, track, gradeQuestions).questions);
}

test.each(['minikafka', 'kafka'])('no place gives the answers of %s away', (modelId) => {
  const questions = questionsOf(played.filter(({ scenario }) => scenario.modelId === modelId));
  const chances = questions.map(({ choices }) => 1 / choices.length);
  const byChance = chances.reduce((sum, chance) => sum + chance, 0);
  const deviation = Math.sqrt(chances.reduce((sum, chance) => sum + chance * (1 - chance), 0));
  for (const place of [0, 1, -1]) {
    const hits = questions.filter(({ choices, right }) => choices.at(place) === choices[right]);
    expect(Math.abs(hits.length - byChance), `place ${place}`).toBeLessThan(3 * deviation);
  }
});

test('Chinese has the same order, and each reason stays with its choice', async () => {
  const order = () => questionsOf(played).map(({ choices }) => choices.map(({ answer }) => answer));
  const english = order();
  const chinese = await loadLanguageAndLessons('zh');
  choose(chinese);
  onTestFinished(() => {
    choose(ENGLISH);
  });
  expect(order()).toEqual(english);
  let translated = 0;
  for (const run of played) {
    for (const { commandNumber, choices } of questionsOf([run])) {
      const { beat, question } = run.scenario.steps[commandNumber - 1] ?? {};
      const said = chinese.scenarios[run.scenario.id]?.steps[beat?.label ?? '']?.question;
      if (said === undefined) continue;
      const asListed = question?.choices.map(
        (listed) => choices.find(({ answer }) => answer === listed.answer)?.feedback,
      );
      expect(asListed).toEqual(said.feedback);
      translated += 1;
    }
  }
  expect(translated).toBeGreaterThan(5);
});

test.each([
  ['acks-and-min-isr', 'Two replicas are enough', 'isrShrank'],
  // The ISR shrinks here too, but the step is about the write.
  ['acks-and-min-isr', 'acks=all is rejected', 'rejected'],
  ['leader-and-followers', 'The leader appends', 'append'],
  // The author slows a link down here, only to make its messages visible.
  ['how-a-record-is-committed', 'The leader appends', 'append'],
  ['follower-leaves-the-isr', 'Broker 3 cannot fetch', 'link'],
  // Nothing happens to the ISR, which the step names, so its gravest event decides.
  ['unclean-leader-election', 'The whole ISR crashes', 'crashed'],
])('in %s, “%s” has the mark of its subject', (id, name, mark) => {
  const { scenario, track } = defined(played.find((each) => each.scenario.id === id));
  const { steps } = lessonOf(scenario, track, gradeQuestions);
  expect(steps.find((step) => step.name === name)?.mark).toBe(mark);
});
