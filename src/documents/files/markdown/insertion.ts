/** Where the editor's buttons and the stage write into a document. The document may have mistakes. */
import { documentLines, RULE } from './document-lines';
import { Findings } from './findings';
import { writeHeading } from './heading';
import { isCommand, outlineOf, type Outline, type Section } from './sections';
import { labelled } from './steps';
import { fenced } from './write-shown';

export type Addition =
  /** `name` is for a new step, if the cursor's step cannot have commands. With `isBefore`, the lines precede the cursor's command. */
  | {
      readonly into: 'run';
      readonly lines: readonly string[];
      readonly name: string;
      readonly isBefore: boolean;
    }
  /**
   * `step` is the end of the cursor's step, `next` a new step after it, and `ending` the end of the last one. So is `takeaway`,
   * which only moves the cursor if the document has one.
   */
  | { readonly into: 'step' | 'next' | 'ending' | 'takeaway'; readonly text: string };

export interface Insertion {
  /** The text is added at the end of this line, or with 0 at the start of the document. */
  readonly line: number;
  readonly text: string;
  /** The position in `text` at which the author goes on. */
  readonly cursor: number;
}

const PICTURE_DATA = /^\[.*\]: *data:/;

/** Throws FileError if the document's blocks cannot be told apart. */
export function insertionOf(source: string, cursorLine: number, addition: Addition): Insertion {
  const { lines } = documentLines(source);
  const outline = outlineOf(lines, new Findings());
  if (addition.into === 'takeaway' && outline.takeaway !== undefined)
    return { line: outline.takeaway.line, text: '', cursor: 0 };
  const sections = labelled(outline).map(({ section }) => section);
  const atCursor = sections.findLast(({ line }) => line <= cursorLine) ?? sections[0];
  // The opening has no commands, so they go to a first step that is still empty.
  const [start, first] = sections;
  const fillsFirst = addition.into === 'run' && atCursor === start && first?.isEmpty === true;
  const isEnding = addition.into === 'ending' || addition.into === 'takeaway';
  const section = isEnding ? sections.at(-1) : fillsFirst ? first : atCursor;
  const textAt = (line: number) => lines.find((each) => each.line === line)?.text.trim() ?? '';

  function endOf(own: Section | undefined): number {
    const last = Math.max(own?.line ?? 0, outline.frontMatter.at(-1)?.line ?? 0);
    const borders = [
      ...bordersOf(outline),
      ...lines.flatMap(({ text, line }) =>
        PICTURE_DATA.test(text) || (outline.isRuled && RULE.test(text) && line > last + 1)
          ? line
          : [],
      ),
    ];
    const next = Math.min(...borders.filter((line) => line > last));
    return lines.findLast(({ text, line }) => line < next && text.trim() !== '')?.line ?? 0;
  }

  /** A block has an empty line before it and after it. */
  function block(line: number, text: string, cursor = text.length): Insertion {
    const before = line === 0 ? '' : '\n\n';
    const after = line < (lines.at(-1)?.line ?? 0) && textAt(line + 1) === '' ? '' : '\n';
    return { line, text: before + text + after, cursor: before.length + cursor };
  }

  const rule = outline.isRuled ? '---\n\n' : '';
  if (addition.into !== 'run')
    return block(endOf(section), (addition.into === 'next' ? rule : '') + addition.text);
  const commands = section?.run.filter(isCommand) ?? [];
  const previous = commands.findLast(({ line }) => line <= cursorLine) ?? commands.at(-1);
  if (previous !== undefined) {
    const text = `\n${addition.lines.join('\n')}`;
    return { line: previous.line - Number(addition.isBefore), text, cursor: text.length };
  }
  const run = fenced('run', addition.lines);
  const inRun = (text: string) => text.lastIndexOf('\n');
  const isStep = section?.heading !== undefined && section !== sections[0];
  if (isStep && section.slide === null && section.plays === undefined)
    return block(
      textAt(section.line).startsWith('#') ? section.line : endOf(section),
      run,
      inRun(run),
    );
  const step = `${rule}${writeHeading(addition.name, null, null)}\n\n${run}`;
  return block(endOf(section), step, inRun(step));
}

/** The lines at which a step, or a part that belongs to no step, begins. */
function bordersOf({ starts, takeaway, fences, carried }: Outline): readonly number[] {
  const ending = [...(takeaway ? [takeaway] : []), ...fences.values(), ...carried];
  return [...starts, ...ending.map(({ line }) => line)];
}
