import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { verdictText } from './verdict-text';

test('no guess at a built-in question gets more than 30 words', () => {
  const verdicts = scenarios.flatMap(({ steps }) =>
    steps.flatMap(({ question, beat }) => {
      if (question === undefined) return [];
      const { about } = question;
      const choices = question.choices.map(({ answer, ifOnly = null }) => ({
        answer,
        ifOnly,
        label: '',
      }));
      const right = choices.findIndex(({ ifOnly }) => ifOnly === null);
      return choices.map(({ answer }) =>
        verdictText({ about, choices, right }, answer, beat?.text ?? ''),
      );
    }),
  );
  const texts = verdicts.map(
    ({ headline, correction, reason }) => `${headline} ${correction} ${reason}`,
  );
  expect(texts.filter((text) => text.includes('assumes')).length).toBeGreaterThan(200);
  expect(texts.filter((text) => text.split(/ +/).length > 30)).toEqual([]);
});
