import { InputError } from '../core/model';
import { validate } from '../input/validate';
import { lessonSchema } from '../lessons/lesson-schema';
import type { Scenario } from '../lessons/scenario';
import { modelOf } from '../models';
import { checkCommandTypes } from './command-types';
import { isObject, type Fields } from './json';
import { lessonFile as t } from './messages/lesson-file';
import { fieldOf, normalize } from './normalize';
import { readConfig } from './run-config';
import { completeCommand } from './run-format';
import { titleOf } from './title';

const FORMAT = 'isrscope-lesson/1';

/**
 * Reads the fields of a lesson file other than `format`. Throws InputError if they are malformed. A question without a
 * right choice or a reference to a missing step is not malformed: lessons/problems.ts reports those.
 */
export function readLesson(fields: Fields, fileName: string | null): Scenario {
  const given = fieldOf(fields, 'steps');
  if (Array.isArray(given)) {
    const commands = given.map((step) => fieldOf(step, 'command'));
    checkCommandTypes(
      commands,
      fieldOf(fields, 'modelId') ?? 'kafka',
      (index) => `steps[${index}].command`,
    );
  }
  const typed = normalize(lessonSchema, fields, '') as Fields;
  const { title, steps } = typed;
  const lesson = validate(
    lessonSchema,
    {
      config: {},
      modelId: 'kafka',
      ...typed,
      title:
        title === undefined || typeof title === 'string'
          ? (titleOf(title, fileName) ?? t().untitled)
          : title,
      steps: Array.isArray(steps) ? steps.map(withCompleteCommand) : steps,
    },
    '',
  );
  checkUnique(lesson);
  const opensAt = 'opensAt' in typed ? lesson.opensAt : lesson.start.label;
  return { ...lesson, opensAt, config: readConfig(modelOf(lesson.modelId), lesson.config) };
}

/** A lesson as the text of a file. Each step is one line, so that two files can be compared by line. */
export function writeLesson(lesson: Scenario): string {
  const fields = Object.entries({ format: FORMAT, ...lesson }).map(([name, value]) => {
    const isLong = ['steps', 'unplaced', 'checks'].includes(name) && Array.isArray(value);
    const lines = isLong ? value.map((item) => `\n    ${JSON.stringify(item)}`) : [];
    return `  "${name}": ${lines.length > 0 ? `[${lines.join(',')}\n  ]` : JSON.stringify(value)}`;
  });
  return `{\n${fields.join(',\n')}\n}\n`;
}

function withCompleteCommand(step: unknown): unknown {
  return isObject(step) ? { ...step, command: completeCommand(step['command']) } : step;
}

/** URLs and playlists name a step by its label, and only one choice can be the right one. */
function checkUnique({ start, steps, unplaced = [] }: Scenario): void {
  const labels = new Set([start.label]);
  for (const [list, items] of Object.entries({ steps, unplaced })) {
    for (const [index, { beat, question }] of items.entries()) {
      const path = `${list}[${index}]`;
      if (beat !== undefined && labels.has(beat.label)) {
        throw new InputError(`${path}.beat.label`, t().repeatedLabel(beat.label));
      }
      if (beat !== undefined) labels.add(beat.label);
      const answers = question?.choices.map(({ answer }) => JSON.stringify(answer)) ?? [];
      const repeated = answers.findIndex((answer, at) => answers.indexOf(answer) < at);
      if (repeated !== -1) {
        throw new InputError(`${path}.question.choices[${repeated}]`, t().repeatedChoice);
      }
    }
  }
}
