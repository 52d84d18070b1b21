import { describe, expect, it } from 'vitest';
import { captionText } from '#app/drawing/caption/layout/caption-text';
import { nonStandardWording } from '#i18n/testing/dialect';
import { scenarios } from './catalogue';
import { lessonStepsOf } from '#lessons/check';

const HEADLINE_WORDS = 16;
const EXPLANATION_WORDS = 30;
const STEP_NAME_CHARACTERS = 28;
const TITLE_CHARACTERS = 64;
const SUMMARY_CHARACTERS = 140;

const wordsIn = (text: string) => text.split(/\s+/).filter(Boolean).length;

describe.each(
  scenarios.map((scenario) => [`${scenario.number} ${scenario.id}`, scenario] as const),
)('the wording of %s', (_name, scenario) => {
  const steps = lessonStepsOf(scenario).map(({ step }) => step);

  it('fits Learn and the list of steps', () => {
    expect(scenario.title.length, scenario.title).toBeLessThanOrEqual(TITLE_CHARACTERS);
    expect(scenario.summary.length, scenario.summary).toBeLessThanOrEqual(SUMMARY_CHARACTERS);
    const names = steps.map(({ name }) => name ?? '');
    expect(names.filter((name) => name === '' || name.length > STEP_NAME_CHARACTERS)).toEqual([]);
    expect(names).toEqual([...new Set(names)]);
  });

  it('has captions with a short headline and a short explanation', () => {
    const tooLong = steps.filter(({ text }) => {
      const { headline, explanation } = captionText(text);
      return wordsIn(headline) > HEADLINE_WORDS || wordsIn(explanation) > EXPLANATION_WORDS;
    });
    expect(tooLong.map(({ label }) => label)).toEqual([]);
  });

  it('uses standard terms', () => {
    const questions = scenario.steps.flatMap(({ question }) =>
      question === undefined
        ? []
        : [question.ask, ...question.choices.map(({ feedback }) => feedback ?? '')],
    );
    const texts = [
      scenario.title,
      scenario.summary,
      ...steps.flatMap(({ name, text }) => [name ?? '', text]),
      ...questions,
    ];
    expect(texts.flatMap(nonStandardWording)).toEqual([]);
  });
});
