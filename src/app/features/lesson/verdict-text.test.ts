import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { verdictText } from './verdict-text';

test('no guess at a built-in question gets more than 30 words', () => {
  const verdicts = scenarios.flatMap(({ steps }) =>
    steps.flatMap(({ question }) => {
      if (question === undefined) return [];
      const { about } = question;
      const choices = question.choices.map(({ answer, feedback = null }) => ({
        answer,
        feedback,
        label: '',
      }));
      const right = choices.findIndex(({ feedback }) => feedback === null);
      return choices.map(({ answer }) => verdictText({ about, choices, right }, answer));
    }),
  );
  const texts = verdicts.map(
    ({ headline, correction, reason }) => `${headline} ${correction} ${reason}`,
  );
  expect(verdicts.filter(({ reason }) => reason !== '').length).toBeGreaterThan(200);
  expect(texts.filter((text) => text.split(/ +/).length > 30)).toEqual([]);
});

test.each([
  [1, ''],
  [3, 'Broker 3 is fenced.'],
  [5, ''],
])('the guess %i is explained by “%s”', (guess, reason) => {
  const choices = [
    { answer: 1, feedback: 'The right choice has no feedback.' },
    { answer: 3, feedback: 'Broker 3 is fenced.' },
    { answer: 5, feedback: null },
  ].map((choice) => ({ ...choice, label: '' }));
  const question = { about: { of: 'leader' }, choices, right: 0 } as const;
  expect(verdictText(question, guess).reason).toBe(reason);
});
