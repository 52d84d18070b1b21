/** Writes a lesson as Markdown that reads back as the same lesson. What has no spelling of its own is written as JSON. */
import type * as v from 'valibot';
import type { ClusterConfig } from '#core/model';
import { sameData } from '#core/same-data';
import { lessonStepsOf } from '#lessons/check';
import { without } from '#lessons/edit';
import { LESSON_PARTS, lessonSchema } from '#lessons/lesson-schema';
import type { LessonStep, Scenario } from '#lessons/scenario';
import type { Fields } from '../json';
import { writeCommand } from './commands';
import { writePrediction } from './prediction';
import { markdownOf } from './prose';
import { CHALLENGE_WAIT_MS, HEAD_FIELDS, readMarkdown } from './read';
import { readValidLine } from './read-line';
import { NO_STEP, slugOf } from './sections';
import { settingsOf } from './settings';
import { tryItFields } from './try-it';
import { quoted } from './words';
import { readsBack, writeLine } from './write-line';
import { nodeValueOf, writeYaml } from './write-yaml';

const { entries } = lessonSchema;

type Step = Scenario['steps'][number];

export function writeMarkdown(lesson: Scenario): string {
  const { modelId, start, steps, tryIt, conclusion } = lesson;
  const labels = lessonStepsOf(lesson).map(({ beat }) => beat.label);
  const checks = isInOrder(lesson.checks.map(({ after }) => labels.indexOf(after)))
    ? lesson.checks
    : [];
  const hasPlainNames = lesson.breaks.every(({ invariant }) => /^\w+$/.test(invariant));
  const breaks =
    hasPlainNames && isInOrder(lesson.breaks.map(({ at }) => labels.indexOf(at)))
      ? lesson.breaks
      : [];
  const aboutStep = ({ label, subject }: LessonStep): readonly string[] => [
    ...checks
      .filter(({ after }) => after === label)
      .map(({ expect }) => `expect ${lineOf(LESSON_PARTS.expectation, expect)}`),
    ...breaks.filter(({ at }) => at === label).map(({ invariant }) => `breaks ${invariant}`),
    ...(subject === undefined
      ? []
      : [`show ${lineOf(LESSON_PARTS.beat.entries.subject.wrapped, subject)}`]),
  ];
  const section = (own: readonly Step[], beat: LessonStep | undefined): readonly string[] => {
    const question = own.at(-1)?.question;
    const prediction = question && writePrediction(question);
    return [
      beat === undefined ? `## ${NO_STEP}` : headingOf(beat),
      fenced('run', [
        ...own.map(({ command }) => writeCommand(command)),
        ...(beat ? aboutStep(beat) : []),
      ]),
      prediction ? fenced(prediction.info, prediction.lines) : '',
      markdownOf(beat?.text ?? ''),
    ];
  };
  const ends = [...steps.keys()].filter(
    (at) => (steps[at]?.beat ?? steps[at]?.question) !== undefined || at === steps.length - 1,
  );
  const defaults: Fields = {
    id: 'lesson',
    number: '',
    chapter: 'My lessons',
    summary: '',
    opensAt: start.label,
    checks,
    breaks,
  };
  const head = HEAD_FIELDS.flatMap((field) =>
    lesson[field] === undefined || sameData(lesson[field], defaults[field])
      ? []
      : [[field, nodeValueOf(entries[field], lesson[field], field)]],
  );
  const { takeaway = '', challenge, related = [] } = conclusion ?? {};
  const hasRelated =
    conclusion !== undefined &&
    (related.length > 0 || (takeaway === '' && challenge === undefined));
  const parts = [
    [
      '---',
      ...writeYaml({
        ...Object.fromEntries(head),
        ...(hasRelated && { related }),
        ...configFields(modelId, lesson.config),
      }),
      '---',
    ].join('\n'),
    ...section([], start),
    ...ends.flatMap((end, at) =>
      section(steps.slice((ends[at - 1] ?? -1) + 1, end + 1), steps[end]?.beat),
    ),
    tryIt
      ? fenced(
          'try',
          writeYaml({
            ...tryItFields(tryIt),
            ...(tryIt.config && tryConfig(modelId, tryIt.config)),
          }),
        )
      : '',
    takeaway === '' ? '' : `> Takeaway: ${markdownOf(takeaway)}`,
    challenge
      ? fenced(
          'challenge',
          writeYaml(
            nodeValueOf(
              entries.conclusion.wrapped.entries.challenge,
              challenge.waitMs === CHALLENGE_WAIT_MS ? without(challenge, 'waitMs') : challenge,
              '',
            ) as Fields,
          ),
        )
      : '',
  ];
  return `${parts.filter((part) => part !== '').join('\n\n')}\n`;
}

function isInOrder(positions: readonly number[]): boolean {
  return positions.every((position, at) => position >= (positions[at - 1] ?? 0));
}

/** Null if no settings give exactly this configuration. */
function exactSettings(modelId: string, config: ClusterConfig): Fields | null {
  const settings = settingsOf(modelId, config);
  const text = ['---', ...writeYaml(settings ?? {}), '---'].join('\n');
  return readsBack(config, () => readMarkdown({ text, name: null }).lesson.config)
    ? settings
    : null;
}

function configFields(modelId: string, config: ClusterConfig): Fields {
  return exactSettings(modelId, config) ?? { model: modelId, config };
}

function tryConfig(modelId: string, config: ClusterConfig): Fields {
  const settings = exactSettings(modelId, config);
  return settings === null ? { config } : { settings };
}

function headingOf({ name = '', label }: LessonStep): string {
  // Without a label, the heading “Takeaway” would introduce the takeaway.
  const isObvious = slugOf(name) === label && name !== '' && label !== 'takeaway';
  return `## ${[markdownOf(name), isObvious ? '' : `{#${markdownOf(label)}}`].filter(Boolean).join(' ')}`;
}

function lineOf(schema: v.GenericSchema<unknown, object>, value: object): string {
  const line = writeLine(schema, value);
  return line !== '' && readsBack(value, () => readValidLine(schema, line, ''))
    ? line
    : quoted(value);
}

function fenced(info: string, lines: readonly string[]): string {
  return lines.length === 0 ? '' : ['```' + info, ...lines, '```'].join('\n');
}
