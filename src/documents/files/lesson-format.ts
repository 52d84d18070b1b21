import { mapValues } from 'es-toolkit';
import { isLive, isWait } from '#sim/core/command';
import { jmxNamesOf } from '#sim/core/metric-name';
import { InputError } from '#base/input/input-error';
import { series } from '#base/i18n/words';
import { validate } from '#base/input/validate';
import { lessonSchema } from '#documents/lessons/lesson-schema';
import type { Scenario } from '#documents/lessons/scenario';
import { checkTryIt } from '#documents/lessons/try-it/check-try-it';
import { upgradeLesson } from '#documents/migrations/lesson';
import { newestFormat } from '#documents/migrations/versions';
import { modelOf } from '#sim/models/index';
import { checkCommandTypes } from './command-types';
import { isObject, type Fields } from '#sim/core/fields';
import t from '#texts/lesson-file';
import { fieldOf, normalize, withoutField } from './normalize';
import { withNumericAnswers } from './quoted-answers';
import { readConfig } from './run-config';
import { readPictureData } from './slide-picture';
import { titleOf } from './title';

/**
 * Reads the fields of a lesson file other than `format`. Throws InputError if they are malformed. A question without a
 * right choice or a reference to a missing step is not malformed: lessons/problems.ts reports those.
 */
export function readLesson(fields: Fields, fileName: string | null, version: number): Scenario {
  const given = fieldOf(fields, 'steps');
  if (Array.isArray(given)) {
    const commands = given.map((entry) => fieldOf(entry, 'command'));
    checkCommandTypes(
      commands,
      fieldOf(fields, 'modelId') ?? 'kafka',
      (index) => `steps[${index}].command`,
    );
  }
  const typed = normalize(lessonSchema, upgradeLesson(fields), '') as Fields;
  const { title } = typed;
  const { lessons, ...lesson } = validate(
    lessonSchema,
    {
      config: {},
      modelId: 'kafka',
      ...typed,
      title:
        title === undefined || typeof title === 'string'
          ? (titleOf(title, fileName) ?? t().untitled)
          : title,
    },
    '',
  );
  checkUnique(lesson);
  const opensAt = 'opensAt' in typed ? lesson.opensAt : lesson.start.label;
  const configOf = (config: unknown) => readConfig(modelOf(lesson.modelId), config, { version });
  const read = {
    ...lesson,
    ...(lesson.pictures && { pictures: readPictures(lesson.pictures) }),
    ...(lessons && {
      lessons: lessons.map((one, index) => carriedLesson(one, index, Math.max(version, 6))),
    }),
    opensAt,
    config: configOf(lesson.config),
    ...(lesson.tryIt?.config !== undefined && {
      tryIt: { ...lesson.tryIt, config: configOf(lesson.tryIt.config) },
    }),
    steps: lesson.steps.map(withNumericAnswers),
    ...(lesson.unplaced !== undefined && { unplaced: lesson.unplaced.map(withNumericAnswers) }),
  };
  checkSubjects(read);
  checkSolution(read);
  checkTryIt(read);
  return read;
}

/** Reads an item of the `lessons` of a lesson or a playlist. One without `format` has the version `usual`. Throws InputError. */
export function carriedLesson(value: unknown, index: number, usual: number): Scenario {
  const path = `lessons[${index}]`;
  if (!isObject(value)) throw new InputError(path, t().notALesson);
  try {
    if (fieldOf(value, 'lessons') !== undefined) throw new InputError('lessons', t().nestedLessons);
    const version = Number(/\/(\d+)\s*$/.exec(String(fieldOf(value, 'format')))?.[1] ?? usual);
    const lesson = readLesson(
      withoutField(withoutField(value, 'format'), '$schema'),
      null,
      version,
    );
    return { ...lesson, id: lesson.id.trim().toLowerCase() };
  } catch (error) {
    throw error instanceof InputError
      ? new InputError(`${path}.${error.field}`, error.reason)
      : error;
  }
}

/** Every picture of a lesson is read here, so that none keeps its metadata. */
function readPictures(pictures: Readonly<Record<string, string>>) {
  return mapValues(pictures, (data, name) => {
    try {
      return readPictureData(data);
    } catch (error) {
      throw error instanceof InputError ? new InputError(`pictures.${name}`, error.reason) : error;
    }
  });
}

/** A lesson as the text of a file. Each step is one line, so that two files can be compared by line. */
export function writeLesson(lesson: Scenario): string {
  const format = newestFormat('lesson');
  const fields = Object.entries({ format, ...lesson }).map(([name, value]) => {
    const isLong =
      ['steps', 'unplaced', 'afterEnd', 'checks', 'lessons'].includes(name) && Array.isArray(value);
    const lines = isLong ? value.map((item) => `\n    ${JSON.stringify(item)}`) : [];
    return `  "${name}": ${lines.length > 0 ? `[${lines.join(',')}\n  ]` : JSON.stringify(value)}`;
  });
  return `{\n${fields.join(',\n')}\n}\n`;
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

/** A subject can name only the brokers of the lesson's cluster and the metrics of its model. */
function checkSubjects({ modelId, config, start, steps, unplaced = [] }: Scenario): void {
  const known = jmxNamesOf(modelOf(modelId).metrics);
  const captioned = Object.entries({ steps, unplaced }).flatMap(([list, items]) =>
    items.map(({ beat }, index) => ({ path: `${list}[${index}].beat`, step: beat })),
  );
  for (const { path, step } of [{ path: 'start', step: start }, ...captioned]) {
    const { brokers = [], metrics = [] } = step?.subject ?? {};
    for (const [index, broker] of brokers.entries()) {
      if (config.brokers.includes(broker)) continue;
      const reason = t().unknownBroker(broker, series(config.brokers));
      throw new InputError(`${path}.subject.brokers[${index}]`, reason);
    }
    for (const [index, metric] of metrics.entries()) {
      if (known.includes(metric)) continue;
      throw new InputError(`${path}.subject.metrics[${index}]`, t().metricOfOtherModel(metric));
    }
  }
}

/** Only in a model without a network does the learner advance the clock. */
function checkSolution({ modelId, conclusion }: Scenario): void {
  const { network } = modelOf(modelId).capabilities;
  const index = (conclusion?.challenge?.solution ?? []).findIndex((move) =>
    network ? isWait(move) : isLive(move),
  );
  if (index >= 0)
    throw new InputError(`conclusion.challenge.solution[${index}]`, t().waitInSolution);
}
