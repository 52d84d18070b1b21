/** Reads a lesson in Markdown. It becomes the fields of a lesson file, which the one reader of those then checks. */
import type { Fields } from '#sim/core/fields';
import { lessonSchema } from '#documents/lessons/lesson-schema';
import type { Scenario } from '#documents/lessons/scenario';
import { MARKDOWN_VERSION } from '#documents/migrations/bases';
import lessonTexts from '#texts/lesson-file';
import t from '#texts/markdown-errors';
import { readLesson } from '../lesson-format';
import { readField } from '../normalize';
import type { Source } from '../read-file';
import { documentLines, type DocumentLines } from './document-lines';
import { Findings } from './findings';
import {
  checkOpening,
  configIn,
  HEAD_FIELDS,
  headOf,
  modelIdOf,
  withInherited,
} from './front-matter';
import { Pictures } from './pictures';
import { outlineOf, type Outline } from './sections';
import { errorAt, FieldLines } from './source-lines';
import { stepsOf, type StepReading } from './steps';
import { partOf, readTryIt, withParts } from './try-it';
import type { Fence } from './verbatim';
import { fieldOfNode, readYaml, type Node } from './yaml';

const { entries } = lessonSchema;
const conclusionEntries = entries.conclusion.wrapped.entries;

/** Long enough for every timeout at Kafka's defaults. */
export const CHALLENGE_WAIT_MS = 120_000;

export interface Document {
  readonly lesson: Scenario;
  readonly lines: FieldLines;
  readonly outline: Outline;
  /** Names what the document has and the lesson leaves out. */
  readonly notice: string | null;
}

/** What the lessons of one document share. `base` is that of a Kafka lesson which names none, if that is not today's. */
type Shared = DocumentLines & { readonly base: string | undefined };

/** Throws a FileError with all the errors of the document. */
export function readMarkdown({ text, name }: Source, base?: string): Document {
  const [lines, findings] = [new FieldLines(), new Findings()];
  const source = { ...documentLines(text), base };
  const read = findings.attempt(lines, () => {
    const outline = outlineOf(source.lines, findings);
    const ids = new Set<string>();
    const lessons = outline.carried.flatMap((fence, at) => {
      const own = { ...source, lines: fence.lines };
      const lesson = carriedIn(fence, `lessons[${at}]`, own, lines, findings);
      if (lesson !== undefined && ids.size === ids.add(lesson.id.toLowerCase()).size)
        findings.add(errorAt(fence.line, t().carriedTwice(lesson.id)));
      return lesson ?? [];
    });
    const fields = lessonFields(outline, source, lessons, lines, findings);
    return { outline, lesson: readLesson(fields, name, MARKDOWN_VERSION) };
  });
  findings.throwErrors();
  if (read === undefined) throw new Error('A document without errors has a lesson.');
  return { ...read, lines, notice: findings.notice() };
}

/** The lesson in a `lesson` block. Undefined if it has an error. */
function carriedIn(
  fence: Fence,
  path: string,
  source: Shared,
  outerLines: FieldLines,
  findings: Findings,
): Scenario | undefined {
  const lines = new FieldLines(fence.line);
  const lesson = findings.attempt(lines, () => {
    const outline = outlineOf(source.lines, findings);
    const [nested] = outline.carried;
    if (nested !== undefined) throw errorAt(nested.line, lessonTexts().nestedLessons);
    const id = fence.info.replace(/^\S+ */, '');
    const fields = {
      ...lessonFields(outline, source, [], lines, findings),
      ...(id !== '' && { id }),
    };
    if (!('id' in fields)) throw errorAt(fence.line, t().lessonWithoutId);
    return readLesson(fields, id, MARKDOWN_VERSION);
  });
  outerLines.add(path, fence.line);
  outerLines.adopt(path, lines);
  return lesson;
}

function lessonFields(
  outline: Outline,
  { dataUrls, base }: Shared,
  lessons: readonly Scenario[],
  lines: FieldLines,
  findings: Findings,
): Fields {
  const head =
    findings.attempt(lines, () => headOf(outline, lines.firstLine, findings)) ?? readYaml([], 1);
  const pictures = new Pictures(outline.definitions, dataUrls, findings);
  const modelId = findings.attempt(lines, () => modelIdOf(head, outline)) ?? 'kafka';
  const carriedIds = lessons.map(({ id }) => id.toLowerCase());
  const reading = { modelId, lines, findings, pictures, carriedIds };
  const own = HEAD_FIELDS.flatMap((field) => {
    const node = partOf(head, field);
    if (node === undefined) return [];
    const value = findings.attempt(lines, () => fieldOfNode(entries[field], node, field, reading));
    return value === undefined ? [] : [[field, value] as const];
  });
  const settings =
    base === undefined || modelId !== 'kafka' || (partOf(head, 'base') ?? partOf(head, 'config'))
      ? head
      : withParts(head, { base: { line: head.line, value: base, parts: new Map() } });
  const config = findings.attempt(lines, () => configIn(settings, reading, findings)) ?? {};
  const story = stepsOf(outline, reading);
  checkOpening(outline, findings);
  // A new document has no commands yet, but names its configuration.
  const isIntended =
    outline.sections.find(({ slide, plays, fields }) => slide ?? plays ?? fields) ??
    partOf(head, 'base') ??
    partOf(head, 'config');
  if (story.steps.length === 0 && isIntended === undefined)
    findings.add(
      errorAt(Math.max(outline.sections.at(-1)?.line ?? 1, lines.firstLine), t().noCommands),
    );
  const fields: Fields = {
    title: outline.title,
    modelId,
    config,
    ...story,
    ...Object.fromEntries(own),
    ...findings.attempt(lines, () => tryItOf(outline, settings, reading)),
    ...findings.attempt(lines, () => conclusionOf(outline, head, reading)),
    ...(pictures.byName.size > 0 && { pictures: Object.fromEntries(pictures.byName) }),
    ...(lessons.length > 0 && { lessons }),
  };
  for (const list of ['checks', 'breaks'] as const) {
    if (fields[list] !== story[list] && story[list].length > 0)
      findings.add(errorAt(partOf(head, list)?.line ?? 1, t().givenTwice(list)));
  }
  // `readLesson` stops at its first error, so each field is checked here too. It must first complete `title` and upgrade `unplaced`.
  for (const [field, value] of own) {
    if (value === null || field === 'title' || field === 'unplaced') continue;
    findings.attempt(lines, () => readField<unknown>(entries[field], value, field));
  }
  return fields;
}

function tryItOf({ fences }: Outline, head: Node, reading: StepReading): Fields {
  const block = fences.get('try');
  if (block === undefined) return {};
  const node = readYaml(block.lines, block.line);
  const settings = partOf(node, 'settings');
  const config = settings && configIn(withInherited(settings, head), reading, reading.findings);
  return { tryIt: { ...readTryIt(node, reading), ...(settings && { config }) } };
}

function conclusionOf({ fences, takeaway }: Outline, head: Node, reading: StepReading): Fields {
  const [challenge, related] = [fences.get('challenge'), partOf(head, 'related')];
  if ((takeaway ?? challenge ?? related) === undefined) return {};
  if (takeaway !== undefined) reading.lines.add('conclusion.takeaway', takeaway.line);
  const node = challenge && { ...readYaml(challenge.lines, challenge.line), value: {} };
  const given =
    node &&
    (fieldOfNode(conclusionEntries.challenge, node, 'conclusion.challenge', reading) as Fields);
  const conclusion = {
    takeaway: takeaway?.text ?? '',
    ...(given && { challenge: { hint: '', success: '', waitMs: CHALLENGE_WAIT_MS, ...given } }),
    ...(related && {
      related: fieldOfNode(conclusionEntries.related, related, 'conclusion.related', reading),
    }),
  };
  return { conclusion };
}
