/** The test data in each lesson's folder. */
import { byLesson } from '../by-lesson';
import type { Attempts } from './attempts';
import type { Clicks } from './clicks';
import type { Rule } from './try-rule';

function lookUp<Value>(name: string, files: Readonly<Record<string, Value>>) {
  return (id: string): Value => {
    const found = byLesson(files).get(id);
    if (found === undefined) throw new Error(`The folder of ${id} needs testing/${name}.ts.`);
    return found;
  };
}

export const attemptsOf = lookUp(
  'attempts',
  import.meta.glob<Attempts>('../*/testing/attempts.ts', { eager: true, import: 'attempts' }),
);

export const clicksOf = lookUp(
  'clicks',
  import.meta.glob<Clicks>('../*/testing/clicks.ts', { eager: true, import: 'clicks' }),
);

export const tryRuleOf = lookUp(
  'try-rule',
  import.meta.glob<Rule>('../*/testing/try-rule.ts', { eager: true, import: 'tryRule' }),
);
