import { expect, onTestFinished, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { gradeQuestions } from '#lessons/grading';
import { openTrack } from '#models/load';
import { loadLanguageAndLessons } from '#content/load-language';
import { choose, ENGLISH } from '#i18n/texts';
import { lessonOf } from './lesson';

const played = await Promise.all(
  scenarios.map(async (scenario) => {
    const track = await openTrack(scenario.modelId, scenario.config);
    for (const { command } of scenario.steps) track.perform(command);
    return { scenario, track };
  }),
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
