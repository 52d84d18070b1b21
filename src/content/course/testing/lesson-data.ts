/** Each lesson's test data, in lessons/. */
import { byScenario } from '../../document-name';
import type { Attempts } from './attempts';
import type { Clicks } from './clicks';
import type { Rule } from './try-rule';

interface LessonData {
  readonly attempts: Attempts;
  readonly clicks: Clicks;
  readonly tryRule: Rule;
  /** Every frame of its run. scenarios.test.ts adds it to a file that lacks it. */
  readonly golden?: string;
}

const files = byScenario(import.meta.glob<LessonData>('./lessons/*.ts', { eager: true }));

export function testDataOf(id: string): LessonData {
  const found = files.get(id);
  if (found === undefined) throw new Error(`The lesson needs course/testing/lessons/${id}.ts.`);
  return found;
}
