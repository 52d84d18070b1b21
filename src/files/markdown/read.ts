/** Reads a lesson in Markdown. It becomes the fields of a lesson file, which the one reader of those then checks. */
import { InputError } from '#core/model';
import { LESSON_BYTES_MAX } from '#lessons/lesson-limits';
import { lessonSchema } from '#lessons/lesson-schema';
import type { Scenario } from '#lessons/scenario';
import { BASES, MARKDOWN_VERSION } from '#migrations/bases';
import { ALL_COMMANDS, MODELS } from '#models/index';
import { modelFor } from '../command-types';
import type { Fields } from '#core/fields';
import { readLesson } from '../lesson-format';
import { foldName, matchingName } from '../names';
import { checkSize, type Source } from '../read-file';
import t from '#texts/markdown-errors';
import { outlineOf, type Outline } from './sections';
import { configOf } from './settings';
import { errorAt, FieldLines } from './source-lines';
import { stepsOf } from './steps';
import { partOf, readTryIt, withParts } from './try-it';
import { unknownName } from './unknown-name';
import { fieldOfNode, readYaml, type Node, type Reading } from './yaml';

const { entries } = lessonSchema;
const conclusionEntries = entries.conclusion.wrapped.entries;

/** The fields of a lesson file that the front matter has under their own names. */
export const HEAD_FIELDS = [
  'title',
  'summary',
  'id',
  'number',
  'chapter',
  'level',
  'keywords',
  'sources',
  'covers',
  'internals',
  'withholds',
  'opensAt',
  // The editor saves what has no place in a step here.
  'afterEnd',
  'unplaced',
  'checks',
  'breaks',
] as const;

/** GitHub shows an author and a date, and a lesson has no use for them. */
const OTHER_FIELDS = ['model', 'base', 'related', 'config', 'author', 'date'] as const;
const FIELDS = [...HEAD_FIELDS, ...OTHER_FIELDS];

/** Long enough for every timeout at Kafka's defaults. */
export const CHALLENGE_WAIT_MS = 120_000;

export interface Document {
  readonly lesson: Scenario;
  readonly lines: FieldLines;
  readonly outline: Outline;
}

/** Throws FileError. */
export function readMarkdown({ text, name }: Source): Document {
  checkSize(text.length, LESSON_BYTES_MAX);
  const lines = new FieldLines();
  try {
    const outline = outlineOf(text);
    const lesson = readLesson(lessonFields(outline, lines), name, MARKDOWN_VERSION);
    return { lesson, lines, outline };
  } catch (error) {
    throw error instanceof InputError ? lines.locate(error) : error;
  }
}

function lessonFields(outline: Outline, lines: FieldLines): Fields {
  const { frontMatter, sections, takeaway, fences, title } = outline;
  const head = readYaml(frontMatter, 1);
  const reading = { modelId: modelIdOf(head, outline), lines };
  const own = HEAD_FIELDS.flatMap((field) => {
    const node = partOf(head, field);
    return node === undefined
      ? []
      : [[field, fieldOfNode(entries[field], node, field, reading)] as const];
  });
  const config = configIn(head, reading);
  const story = stepsOf(outline, reading);
  // The editor can save a lesson without commands, and names its configuration.
  if (story.steps.length === 0 && !(partOf(head, 'base') ?? partOf(head, 'config')))
    throw errorAt(sections.at(-1)?.line ?? 1, t().noCommands);
  const fields: Record<string, unknown> = {
    title,
    modelId: reading.modelId,
    config,
    ...story,
    ...Object.fromEntries(own),
  };
  for (const list of ['checks', 'breaks'] as const) {
    if (fields[list] !== story[list] && story[list].length > 0)
      throw errorAt(partOf(head, list)?.line ?? 1, t().givenTwice(list));
  }
  const [tryBlock, challenge, related] = [
    fences.get('try'),
    fences.get('challenge'),
    partOf(head, 'related'),
  ];
  if (tryBlock !== undefined) {
    const node = readYaml(tryBlock.lines, tryBlock.line);
    const settings = partOf(node, 'settings');
    fields['tryIt'] = {
      ...readTryIt(node, reading),
      ...(settings && { config: configIn(withInherited(settings, head), reading) }),
    };
  }
  if (takeaway ?? challenge ?? related) {
    if (takeaway !== undefined) lines.add('conclusion.takeaway', takeaway.line);
    const node = challenge && { ...readYaml(challenge.lines, challenge.line), value: {} };
    const given =
      node &&
      (fieldOfNode(conclusionEntries.challenge, node, 'conclusion.challenge', reading) as Fields);
    fields['conclusion'] = {
      takeaway: takeaway?.text ?? '',
      ...(given && { challenge: { hint: '', success: '', waitMs: CHALLENGE_WAIT_MS, ...given } }),
      ...(related && {
        related: fieldOfNode(conclusionEntries.related, related, 'conclusion.related', reading),
      }),
    };
  }
  return fields;
}

/** A Try it's settings change the lesson's, unless they name a base of their own. */
function withInherited(settings: Node, head: Node): Node {
  return partOf(settings, 'base') ? settings : withParts(head, Object.fromEntries(settings.parts));
}

/** Every field that is not the lesson's own is a setting. `config` has a whole configuration instead, as a JSON file does. */
function configIn(node: Node, reading: Reading): unknown {
  const settings = new Map(
    [...node.parts].filter(([key]) => matchingName(key, FIELDS) === undefined),
  );
  const whole = partOf(node, 'config');
  reading.lines.add('config', whole?.line ?? [...settings.values()][0]?.line ?? node.line);
  if (whole === undefined)
    return configOf(settings, baseOf(node), {
      ...reading,
      otherNames: FIELDS,
    });
  const [other] = settings.values();
  if (other !== undefined) throw errorAt(other.line, t().settingBesideConfig);
  return whole.value;
}

function baseOf(head: Node) {
  const named = choiceIn(
    head,
    'base',
    BASES.map(({ name }) => name),
  );
  return BASES.find(({ name }) => name === named);
}

/** Kafka, unless only MiniKafka has all of the commands. */
function modelIdOf(head: Node, { sections }: Outline): string {
  const named = choiceIn(
    head,
    'model',
    MODELS.map(({ id }) => id),
  );
  const ofBase = baseOf(head)?.modelId;
  if (named !== undefined && ofBase !== undefined && named !== ofBase)
    throw errorAt(partOf(head, 'base')?.line ?? 1, t().baseOfOtherModel);
  const firstWords = new Set(
    sections.flatMap(({ run }) => run.map(({ text }) => foldName(text.split(' ', 1)[0] ?? ''))),
  );
  const types = [...ALL_COMMANDS.keys()].filter((type) => firstWords.has(foldName(type)));
  return named ?? ofBase ?? modelFor(types);
}

function choiceIn(head: Node, field: string, choices: readonly string[]): string | undefined {
  const node = partOf(head, field);
  if (node === undefined) return undefined;
  const choice = matchingName(String(node.value), choices);
  if (choice === undefined)
    throw errorAt(node.line, unknownName('choice', String(node.value), choices).reason);
  return choice;
}
