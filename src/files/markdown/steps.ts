/** Makes a lesson's steps, checks and expected violations of a document's sections. */
import { InputError } from '#core/model';
import { readTryPosition } from '#input/try-position';
import { LESSON_COMMANDS_MAX, STEP_NAME_MAX } from '#lessons/lesson-limits';
import { LESSON_PARTS } from '#lessons/lesson-schema';
import type { Fields } from '#core/fields';
import { readCommand } from './commands';
import t from '#texts/markdown-errors';
import { readPrediction } from './prediction';
import { readValidLine } from './read-line';
import { slugOf, type Outline, type Section } from './sections';
import { errorAt, readingLine, type Line } from './source-lines';
import type { Reading } from './yaml';

/** The lines of a `run` block that are about its step, and are no commands. */
const ABOUT_STEP = /^(expect|show|breaks)(?: +|$)/i;
const EXAMPLES = new Map([
  ['expect', 'expect leader=2'],
  ['show', 'show isr'],
  ['breaks', 'breaks INVARIANT'],
]);

function isCommand({ text }: Line): boolean {
  return !ABOUT_STEP.test(text);
}

/** The fields of a lesson file that the sections give. Throws FileError. */
export function stepsOf(outline: Outline, { modelId, lines }: Reading) {
  const entries: Fields[] = [];
  const checks: Fields[] = [];
  const breaks: Fields[] = [];
  let start: Fields = {};

  function stepOf({ heading, line, text, run }: Section, label: string, path: string): Fields {
    lines.add(path, line);
    lines.add(`${path}.label`, line, '');
    if ((heading?.name.length ?? 0) > STEP_NAME_MAX)
      throw errorAt(line, t().longHeading(STEP_NAME_MAX));
    let subject: object | undefined;
    for (const each of run.filter((one) => !isCommand(one))) {
      const word = ABOUT_STEP.exec(each.text)?.[1]?.toLowerCase() ?? '';
      const rest = each.text.replace(ABOUT_STEP, '');
      readingLine(each.line, () => {
        if (rest === '') throw new InputError('', t().missingWord(EXAMPLES.get(word) ?? word));
        if (word === 'expect') {
          lines.add(`checks[${checks.length}]`, each.line);
          checks.push({
            after: label,
            expect: readValidLine(LESSON_PARTS.expectation, rest, word),
          });
        } else if (word === 'breaks') {
          lines.add(`breaks[${breaks.length}]`, each.line);
          breaks.push({ invariant: rest, at: label });
        } else {
          if (subject !== undefined) throw new InputError('', t().givenTwice(word));
          lines.add(`${path}.subject`, each.line, word);
          subject = readValidLine(LESSON_PARTS.beat.entries.subject.wrapped, rest, word);
        }
      });
    }
    return {
      label,
      ...(heading?.name ? { name: heading.name } : {}),
      text,
      ...(subject && { subject }),
    };
  }

  function addCommands({ run, line, predict }: Section, isStep: boolean): void {
    const commands = run.filter(isCommand);
    // A step without commands shows the same picture with another caption.
    if (commands.length === 0 && isStep) commands.push({ text: 'wait 0', line });
    for (const { text, line: own } of commands) {
      if (entries.length === LESSON_COMMANDS_MAX)
        throw errorAt(own, t().tooManyCommands(LESSON_COMMANDS_MAX));
      lines.add(`steps[${entries.length}]`, own);
      entries.push({
        command: readingLine(own, () => readCommand(text, modelId, [...EXAMPLES.keys()])),
      });
    }
    if (predict === undefined) return;
    if (!run.some(isCommand)) throw errorAt(predict.line, t().predictionWithoutCommand);
    change({ question: readPrediction(predict, `steps[${entries.length - 1}].question`, lines) });
  }

  function change(fields: Fields): void {
    entries.push({ ...entries.pop(), ...fields });
  }

  for (const [at, { section, label }] of labelled(outline).entries()) {
    const hasCommands = section.run.some(isCommand);
    // Commands before the first heading prepare the first step, as those under a heading with `{-}` do.
    const stray = section.run.find((line) => !isCommand(line));
    if ((label === null || (at === 0 && hasCommands)) && stray !== undefined)
      throw errorAt(stray.line, t().needsHeading);
    if (label === null && section.text !== '') throw errorAt(section.line, t().textWithoutStep);
    addCommands(section, at > 0 && label !== null);
    if (at === 0) start = stepOf(section, label ?? 'start', 'start');
    else if (label !== null)
      change({ beat: stepOf(section, label, `steps[${entries.length - 1}].beat`) });
  }
  return { start, steps: entries, checks, breaks };
}

/** The sections with their labels, from the opening one on. That is the first heading's if nothing comes before it and it has no commands. */
export function labelled({
  sections,
  fences,
}: Outline): readonly { section: Section; label: string | null }[] {
  const [before, first] = sections;
  const isEmpty = before?.text === '' && before.run.length === 0 && before.predict === undefined;
  const opens = isEmpty && first?.heading?.isStep === true && !first.run.some(isCommand);
  const taken = new Set(sections.flatMap(({ heading }) => heading?.label ?? []));
  if (!opens) taken.add('start');
  const counts = new Map<string, number>();
  return sections.slice(opens ? 1 : 0).map((section) => {
    const { heading } = section;
    if (heading === undefined) return { section, label: 'start' };
    if (heading.label !== null || !heading.isStep) return { section, label: heading.label };
    const own = slugOf(heading.name);
    // A Try it's positions begin with `try`.
    const slug = fences.has('try') && readTryPosition(own) !== null ? `step-${own}` : own;
    let label = slug;
    while (taken.has(label))
      label = `${slug}-${counts.set(slug, (counts.get(slug) ?? 0) + 1).get(slug)}`;
    taken.add(label);
    return { section, label };
  });
}
