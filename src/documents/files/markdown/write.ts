/** Writes a lesson as Markdown that reads back as the same lesson. What has no spelling of its own is written as JSON. */
import { isEqual } from 'es-toolkit';
import type * as v from 'valibot';
import type { ClusterConfig } from '#sim/core/model';
import { lessonStepsOf } from '#documents/lessons/check';
import { without } from '#documents/lessons/edit';
import { LESSON_PARTS, lessonSchema } from '#documents/lessons/lesson-schema';
import type { Challenge, LessonStep, Scenario } from '#documents/lessons/scenario';
import { leavesStage, type SlideKind } from '#documents/lessons/slide';
import type { TryIt } from '#documents/lessons/try-it/try-it';
import type { Fields } from '#sim/core/fields';
import { writeCommand } from './commands';
import { writePrediction } from './prediction';
import { markdownOf } from './prose';
import { HEAD_FIELDS } from './front-matter';
import { NO_STEP, slugOf, writeHeading } from './heading';
import { definitionOf } from './pictures';
import { CHALLENGE_WAIT_MS, readMarkdown } from './read';
import { readValidLine } from './read-line';
import { settingsFor } from './settings';
import { NO_COMMAND } from './steps';
import { tryItFields } from './try-it';
import { quoted } from './words';
import { readsBack, writeLine } from './write-line';
import { fenced, writeShown } from './write-shown';
import { nodeValueOf, writeYaml } from './write-yaml';

const { entries } = lessonSchema;

type LessonCommand = Scenario['steps'][number];

/** The checks and the expected violations that are written as lines of their steps. */
type InSteps = Pick<Scenario, 'checks' | 'breaks'>;

export function writeMarkdown(lesson: Scenario): string {
  const labels = lessonStepsOf(lesson).map(({ step }) => step.label);
  const followSteps = (own: readonly string[]) =>
    isInOrder(own.map((label) => labels.indexOf(label)));
  const { checks, breaks } = lesson;
  const hasPlainNames = breaks.every(({ invariant }) => /^\w+$/.test(invariant));
  const inSteps = {
    checks: followSteps(checks.map(({ after }) => after)) ? checks : [],
    breaks: hasPlainNames && followSteps(breaks.map(({ at }) => at)) ? breaks : [],
  };
  const parts = [
    frontMatterOf(lesson, inSteps),
    ...sectionsOf(lesson, inSteps),
    ...endingOf(lesson),
    ...(lesson.lessons ?? []).map(carriedBlock),
    ...Object.entries(lesson.pictures ?? {}).map(([name, data]) => definitionOf(name, data)),
  ];
  return `${parts.filter((part) => part !== '').join('\n\n')}\n`;
}

export function carriedBlock(lesson: Scenario): string {
  const isPlain = /^[\w.-]+$/.test(lesson.id);
  const text = writeMarkdown(isPlain ? { ...lesson, id: 'lesson' } : lesson);
  return fenced(isPlain ? `lesson ${lesson.id}` : 'lesson', text.trimEnd().split('\n'));
}

function frontMatterOf(lesson: Scenario, inSteps: InSteps): string {
  const { modelId, config, start, conclusion } = lesson;
  const implied: Fields = {
    id: 'lesson',
    number: '',
    chapter: 'My lessons',
    summary: '',
    opensAt: start.label,
    ...inSteps,
  };
  const own = HEAD_FIELDS.filter(
    (field) => lesson[field] !== undefined && !isEqual(lesson[field], implied[field]),
  ).map((field) => [field, nodeValueOf(entries[field], lesson[field], field)] as const);
  // Nothing else would tell of a conclusion that is empty.
  const hasRelated =
    conclusion &&
    (conclusion.related.length > 0 || (conclusion.takeaway === '' && !conclusion.challenge));
  const fields = {
    ...Object.fromEntries(own),
    ...(hasRelated && { related: conclusion.related }),
    ...(exactSettings(modelId, config) ?? { model: modelId, config }),
  };
  return ['---', ...writeYaml(fields), '---'].join('\n');
}

function sectionsOf(lesson: Scenario, inSteps: InSteps): readonly string[] {
  const { start, steps } = lesson;
  const parts = [...sectionOf([], start, lesson, inSteps)];
  let from = 0;
  for (const [at, { beat, question }] of steps.entries()) {
    const isLast = at === steps.length - 1 || runsNothing(steps[at + 1]);
    if ((beat ?? question) === undefined && !isLast) continue;
    parts.push(...sectionOf(steps.slice(from, at + 1), beat, lesson, inSteps));
    from = at + 1;
  }
  return parts;
}

/** Whether this is a slide, a replay or an include, whose command the reader adds. */
function runsNothing(entry: LessonCommand | undefined): boolean {
  if (entry?.beat === undefined || entry.question !== undefined) return false;
  return leavesStage(entry.beat) && isEqual(entry.command, NO_COMMAND);
}

function sectionOf(
  entries: readonly LessonCommand[],
  step: LessonStep | undefined,
  { pictures = {}, lessons = [] }: Scenario,
  { checks, breaks }: InSteps,
): readonly string[] {
  const commands = entries.filter((entry) => !runsNothing(entry));
  const shown =
    step &&
    writeShown(step, {
      isOpening: entries.length === 0,
      hasCommands: commands.length > 0,
      pictureNames: Object.keys(pictures),
      carriedIds: lessons.map(({ id }) => id),
    });
  const question = entries.at(-1)?.question;
  const prediction = question && writePrediction(question);
  const lines = [
    ...commands.map(({ command }) => writeCommand(command)),
    ...checks
      .filter(({ after }) => after === step?.label)
      .map(({ expect }) => `expect ${lineOf(LESSON_PARTS.expectation, expect)}`),
    ...breaks.filter(({ at }) => at === step?.label).map(({ invariant }) => `breaks ${invariant}`),
    ...(step?.subject
      ? [`show ${lineOf(LESSON_PARTS.beat.entries.subject.wrapped, step.subject)}`]
      : []),
  ];
  return [
    step === undefined ? `## ${NO_STEP}` : headingOf(step, shown?.slide ?? null),
    fenced('run', lines),
    prediction ? fenced(prediction.info, prediction.lines) : '',
    ...(shown?.parts ?? []),
  ];
}

function endingOf({ modelId, tryIt, conclusion }: Scenario): readonly string[] {
  const { takeaway = '', challenge } = conclusion ?? {};
  return [
    tryIt ? writeTryIt(modelId, tryIt) : '',
    takeaway === '' ? '' : writeTakeaway(takeaway),
    challenge ? writeChallenge(challenge) : '',
  ];
}

export function writeTryIt(modelId: string, tryIt: TryIt): string {
  const config = tryIt.config && tryConfig(modelId, tryIt.config);
  return fenced('try', writeYaml({ ...tryItFields(tryIt), ...config }));
}

export function writeTakeaway(takeaway: string): string {
  return `> Takeaway: ${markdownOf(takeaway)}`;
}

export function writeChallenge(challenge: Challenge): string {
  const own = challenge.waitMs === CHALLENGE_WAIT_MS ? without(challenge, 'waitMs') : challenge;
  const schema = entries.conclusion.wrapped.entries.challenge;
  return fenced('challenge', writeYaml(nodeValueOf(schema, own, '') as Fields));
}

function isInOrder(positions: readonly number[]): boolean {
  return positions.every((position, at) => position >= (positions[at - 1] ?? 0));
}

/** Null if no settings give exactly this configuration. */
function exactSettings(modelId: string, config: ClusterConfig): Fields | null {
  const settings = settingsFor(modelId, config);
  const text = ['---', ...writeYaml(settings), '---'].join('\n');
  return readsBack(config, () => readMarkdown({ text, name: null }).lesson.config)
    ? settings
    : null;
}

function tryConfig(modelId: string, config: ClusterConfig): Fields {
  const settings = exactSettings(modelId, config);
  return settings === null ? { config } : { settings };
}

function headingOf({ name = '', label, text }: LessonStep, slide: SlideKind | null): string {
  // Without a label, the heading “Takeaway” would introduce the takeaway, and a heading without a text the block after it.
  const isObvious =
    slugOf(name) === label &&
    name !== '' &&
    label !== 'takeaway' &&
    (text !== '' || slide !== null);
  return writeHeading(name, isObvious ? null : label, slide);
}

function lineOf(schema: v.GenericSchema<unknown, object>, value: object): string {
  const line = writeLine(schema, value);
  return line !== '' && readsBack(value, () => readValidLine(schema, line, ''))
    ? line
    : quoted(value);
}
