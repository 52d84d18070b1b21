/** Makes a lesson's steps, checks and expected violations of a document's sections. */
import { InputError } from '#base/input/input-error';
import { readTryPosition } from '#base/input/try-position';
import { LESSON_COMMANDS_MAX } from '#documents/lessons/lesson-limits';
import { LESSON_PARTS } from '#documents/lessons/lesson-schema';
import type { Fields } from '#sim/core/fields';
import { readCommand } from './commands';
import t from '#texts/markdown-errors';
import { readPrediction } from './prediction';
import { trimmed } from './document-lines';
import { nameOf } from './fence-names';
import type { Findings } from './findings';
import { slugOf } from './heading';
import { joinedNotes } from './notes';
import type { Pictures } from './pictures';
import { readPlays } from './plays';
import { jsonOf, readValidLine } from './read-line';
import { ABOUT_STEP, isCommand, type Outline, type Section } from './sections';
import { errorAt, readingLine } from './source-lines';
import type { Reading } from './yaml';

const EXAMPLES = new Map([
  ['expect', 'expect leader=2'],
  ['show', 'show isr'],
  ['breaks', 'breaks INVARIANT'],
]);

/** What the steps need of the rest of their document. */
export interface StepReading extends Reading {
  readonly findings: Findings;
  readonly pictures: Pictures;
  readonly carriedIds: readonly string[];
}

/** What a step without commands runs. It also takes the place of a command that cannot be read, so that the rest can be. */
export const NO_COMMAND = { type: 'advanceClock', ms: 0 } as const;

/** The fields of a lesson file that the sections give. Errors are added to the findings. */
export function stepsOf(outline: Outline, reading: StepReading) {
  const { modelId, lines, findings, pictures, carriedIds } = reading;
  const entries: Fields[] = [];
  const checks: Fields[] = [];
  const breaks: Fields[] = [];
  let start: Fields = {};
  const attempt = <Result>(line: number, read: () => Result) =>
    findings.attempt(lines, () => readingLine(line, read));

  function stepOf(section: Section, label: string, path: string): Fields {
    const { heading, line, text, run, slide, notes, plays, fields } = section;
    lines.add(path, line);
    lines.add(`${path}.label`, line, '');
    if (plays !== undefined) lines.add(`${path}.${nameOf(plays)}`, plays.line, nameOf(plays));
    let subject: object | undefined;
    for (const each of run.filter((one) => !isCommand(one))) {
      const word = ABOUT_STEP.exec(each.text)?.[1]?.toLowerCase() ?? '';
      const rest = each.text.replace(ABOUT_STEP, '');
      attempt(each.line, () => {
        if (rest === '') throw new InputError('', t().missingWord(EXAMPLES.get(word) ?? word));
        if (word === 'expect') {
          const expect = readValidLine(LESSON_PARTS.expectation, rest, word);
          lines.add(`checks[${checks.length}]`, each.line);
          checks.push({ after: label, expect });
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
    const blocks = pictures.resolve(section.blocks);
    return {
      label,
      ...(heading?.name ? { name: heading.name } : {}),
      text,
      ...(subject && { subject }),
      ...(blocks.length > 0 && { blocks }),
      ...(slide !== null && { slide }),
      ...(notes !== '' && { notes }),
      ...(plays && attempt(plays.line, () => readPlays(plays, carriedIds))),
      ...(fields && attempt(fields.line, () => jsonOf(fields.lines.map(trimmed).join('')))),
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
      const command = attempt(own, () => readCommand(text, modelId, [...EXAMPLES.keys()]));
      entries.push({ command: command ?? NO_COMMAND });
    }
    if (predict === undefined) return;
    attempt(predict.line, () => {
      if (!run.some(isCommand)) throw new InputError('', t().predictionWithoutCommand);
      change({ question: readPrediction(predict, `steps[${entries.length - 1}].question`, lines) });
    });
  }

  function change(fields: Fields): void {
    entries.push({ ...entries.pop(), ...fields });
  }

  for (const [at, { section, label }] of labelled(outline).entries()) {
    const { run, plays, text, blocks, notes, line } = section;
    const hasCommands = run.some(isCommand);
    // Commands before the first heading prepare the first step, as those under a heading with `{-}` do.
    const stray = run.find((each) => !isCommand(each));
    if ((label === null || (at === 0 && hasCommands)) && stray !== undefined)
      findings.add(errorAt(stray.line, t().needsHeading));
    if (plays !== undefined && (label === null || (at === 0 && nameOf(plays) === 'replay')))
      findings.add(errorAt(plays.line, t().needsHeading));
    if (label === null && (text + notes !== '' || blocks.some(({ of }) => of !== 'picture')))
      findings.add(errorAt(line, t().textWithoutStep));
    addCommands(section, at > 0 && label !== null);
    if (at === 0) {
      const above = outline.sections.slice(0, outline.sections.indexOf(section));
      const all = joinedNotes(outline.headNotes, ...above.map((each) => each.notes), notes);
      start = stepOf({ ...section, notes: all }, label ?? 'start', 'start');
    } else if (label !== null)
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
  const isReplay = first?.plays !== undefined && nameOf(first.plays) === 'replay';
  const opens =
    before?.isEmpty === true &&
    first?.heading?.isStep === true &&
    !first.run.some(isCommand) &&
    !isReplay;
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
