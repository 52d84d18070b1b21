/** The front matter has a lesson's own fields and its settings, and may have those of another program. */
import { InputError } from '#base/input/input-error';
import { BASES, MARKDOWN_VERSION } from '#documents/migrations/bases';
import { ALL_COMMANDS, modelOf, MODELS } from '#sim/models/index';
import t from '#texts/markdown-errors';
import { modelFor } from '../command-types';
import { foldName, matchingName } from '../names';
import { readConfig } from '../run-config';
import type { Findings } from './findings';
import { hidesSlide, isDeckKey, keysIn } from './foreign-keys';
import type { Outline } from './sections';
import { configOf, looksLikeSetting } from './settings';
import { errorAt, type Line } from './source-lines';
import { partOf, withParts } from './try-it';
import { isNearMiss, unknownName } from './unknown-name';
import { readYaml, type Node, type Reading } from './yaml';

/** The fields of a lesson file that the front matter has under their own names. */
export const HEAD_FIELDS = [
  'title',
  'summary',
  'id',
  'number',
  'chapter',
  'level',
  'minutes',
  'keywords',
  'sources',
  'covers',
  'internals',
  'withholds',
  'opensAt',
  // These hold what has no place in a step.
  'afterEnd',
  'unplaced',
  'checks',
  'breaks',
] as const;

/** GitHub shows an author and a date, and a lesson has no use for them. */
const OTHER_FIELDS = ['model', 'base', 'related', 'config', 'author', 'date'] as const;
const FIELDS = [...HEAD_FIELDS, ...OTHER_FIELDS];

/** Other programs' keys are taken out before the rest is parsed, because Marp allows values that are not YAML. Throws FileError. */
export function headOf(
  { frontMatter, slideSettings }: Outline,
  firstLine: number,
  findings: Findings,
): Node {
  const keys = new Map(keysIn(frontMatter).map(({ text, line }) => [line, text]));
  let isForeign = false;
  const own = frontMatter.map((each): Line => {
    const key = keys.get(each.line);
    if (key !== undefined) isForeign = !isOurs(key, each);
    if (key !== undefined && isForeign && !hidesSlide([each])) findings.leaveOut('keys', key);
    return isForeign ? { ...each, text: '' } : each;
  });
  for (const { text: key, line } of slideSettings
    .filter((each) => !hidesSlide(each))
    .flatMap(keysIn)) {
    if (isDeckKey(key) || !looksLikeSetting(key)) findings.leaveOut('keys', key);
    else findings.add(errorAt(line, t().settingOnSlide));
  }
  return readYaml(own, firstLine);
}

function isOurs(key: string, { text }: Line): boolean {
  // Slidev's `level` is the depth of a slide in the table of contents.
  if (isDeckKey(key) || /^level: *\d/.test(text)) return false;
  return (
    matchingName(key, FIELDS) !== undefined || isNearMiss(key, HEAD_FIELDS) || looksLikeSetting(key)
  );
}

/** The rule of near-miss.ts for settings: without their two rules, they would be the opening caption. */
export function checkOpening({ sections: [opening] }: Outline, findings: Findings): void {
  const text = opening?.text.normalize('NFKC') ?? '';
  const [, key = '', value] = /^[^\p{L}]*([a-z][\w.]*) *[:=] *(\d|true|false)?/u.exec(text) ?? [];
  // An opening may well begin with “kafka: a log” or with a setting that it goes on to explain.
  const isSetting = value !== undefined && looksLikeSetting(key) && !/[.!?。]$/.test(text);
  if (opening !== undefined && (key === 'title' || isSetting))
    findings.add(errorAt(opening.line, t().settingOnSlide));
}

/** A Try it's settings change the lesson's, unless they name a base of their own. */
export function withInherited(settings: Node, head: Node): Node {
  return partOf(settings, 'base') ? settings : withParts(head, Object.fromEntries(settings.parts));
}

/** Every field that is not the lesson's own is a setting. `config` has a whole configuration instead, as a JSON file does. */
export function configIn(node: Node, reading: Reading, findings: Findings): unknown {
  const { lines, modelId } = reading;
  const settings = new Map(
    [...node.parts].filter(([key]) => matchingName(key, FIELDS) === undefined),
  );
  const whole = partOf(node, 'config');
  const [first] = settings.values();
  lines.add('config', whole?.line ?? first?.line ?? node.line);
  if (whole !== undefined) {
    if (first !== undefined) findings.add(errorAt(first.line, t().settingBesideConfig));
    return whole.value;
  }
  const base = baseOf(node);
  // A setting with an error is left out, so that the errors of the others are found too.
  for (;;) {
    try {
      const config = configOf(settings, base, { ...reading, otherNames: FIELDS });
      readConfig(modelOf(modelId), config, { version: MARKDOWN_VERSION });
      return config;
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      const located = lines.locate(error);
      findings.add(located);
      const [key] =
        [...settings].findLast(([, { line }]) => line <= (located.position?.line ?? 0)) ?? [];
      if (key === undefined) return {};
      settings.delete(key);
    }
  }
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
export function modelIdOf(head: Node, { sections }: Outline): string {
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
