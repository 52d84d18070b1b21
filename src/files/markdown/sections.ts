/** Groups a document's blocks under their headings. A translation has the same structure, with only the words. */
import { STEP_NAME_MAX } from '#lessons/lesson-limits';
import { RETIRED_BLOCKS } from '#migrations/lesson';
import { blocksOf, type Block, type Fence } from './blocks';
import t from '#texts/markdown-errors';
import { plainText } from './prose';
import { errorAt, readingLine, type Line } from './source-lines';
import { unknownName } from './unknown-name';

/** `course` is for the built-in lessons, and anyone else ignores it. */
const SINGLE_BLOCKS = ['try', 'challenge', 'course'] as const;
/** Ends a heading whose commands are no step. */
export const NO_STEP = '{-}';

export interface Section {
  /** The line of its heading, or else of its first block. */
  readonly line: number;
  /** Absent for the text before the first heading. */
  readonly heading?: {
    readonly name: string;
    readonly label: string | null;
    readonly isStep: boolean;
  };
  readonly text: string;
  /** The lines of its `run` blocks. */
  readonly run: readonly Line[];
  readonly predict?: Fence;
}

export interface Outline {
  readonly frontMatter: readonly Line[];
  readonly title?: string;
  readonly sections: readonly Section[];
  readonly takeaway?: Line;
  readonly fences: ReadonlyMap<(typeof SINGLE_BLOCKS)[number], Fence>;
}

/** Throws FileError. */
export function outlineOf(document: string): Outline {
  const { frontMatter, blocks } = blocksOf(document);
  const title = titleIn(blocks);
  const groups: Block[][] = [[]];
  for (const block of blocks.slice(title === undefined ? 0 : 1)) {
    if (block.kind === 'heading') groups.push([]);
    groups.at(-1)?.push(block);
  }
  const fences = new Map<(typeof SINGLE_BLOCKS)[number], Fence>();
  const takeaways = blocks.flatMap((block) =>
    block.kind === 'takeaway' ? [{ line: block.line, text: textOf([block]) }] : [],
  );
  const sections = groups.flatMap((group) => {
    for (const fence of group.filter((block) => block.kind === 'fence')) {
      const name = SINGLE_BLOCKS.find((each) => each === nameOf(fence));
      if (name === undefined) continue;
      if (fences.has(name)) throw errorAt(fence.line, t().secondBlock(name));
      fences.set(name, fence);
    }
    const section = sectionOf(group);
    const { heading, text, run, predict, line } = section;
    if (heading?.label !== null || run.length > 0 || predict !== undefined) return section;
    if (/^takeaway$/i.test(heading.name) && text !== '') takeaways.push({ line, text });
    else if (text !== '' || group.length === 1) return section;
    return [];
  });
  const [takeaway, second] = takeaways;
  if (second !== undefined) throw errorAt(second.line, t().secondTakeaway);
  return {
    frontMatter,
    sections,
    fences,
    ...(takeaway && { takeaway }),
    ...(title !== undefined && { title }),
  };
}

/** The label of a heading that names none, much as GitHub makes its anchor. */
export function slugOf(name: string): string {
  const slug = name
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s_-]/gu, '')
    .trim()
    .replace(/\s+/g, '-')
    .slice(0, STEP_NAME_MAX - 10);
  // In a URL, digits alone name a frame.
  return /^\d*$/.test(slug) ? `step${slug && '-'}${slug}` : slug;
}

/** A first heading of level 1 is the title, unless the steps have that level too. */
function titleIn(blocks: readonly Block[]): string | undefined {
  const [first] = blocks;
  const headings = blocks.filter((block) => block.kind === 'heading');
  const isAlone = headings.filter(({ depth }) => depth === 1).length === 1;
  const isStep = headings.length === 1 && blocks.some((block) => block.kind === 'fence');
  return first?.kind === 'heading' && first.depth === 1 && isAlone && !isStep
    ? textOf([first])
    : undefined;
}

function nameOf({ info }: Fence): string {
  return info.split(' ')[0]?.toLowerCase() ?? '';
}

function textOf(lines: readonly Line[]): string {
  return readingLine(lines[0]?.line ?? 1, () =>
    plainText(lines.map(({ text }) => text).join('\n')),
  );
}

function sectionOf(group: readonly Block[]): Section {
  const [first] = group;
  const fences = group.filter((block) => block.kind === 'fence');
  const names = ['run', 'predict', ...SINGLE_BLOCKS, ...RETIRED_BLOCKS];
  const unknown = fences.find((fence) => !names.includes(nameOf(fence)));
  if (unknown !== undefined) {
    const reason =
      unknown.info === ''
        ? t().unnamedBlock
        : unknownName('block', nameOf(unknown), names.slice(0, names.indexOf('course'))).reason;
    throw errorAt(unknown.line, reason);
  }
  const [predict, second] = fences.filter((fence) => nameOf(fence) === 'predict');
  if (second !== undefined) throw errorAt(second.line, t().secondPrediction);
  const runs = fences.filter((fence) => nameOf(fence) === 'run');
  return {
    line: first?.line ?? 1,
    ...(first?.kind === 'heading' && { heading: headingOf(first) }),
    text: textOf(group.flatMap((block) => (block.kind === 'paragraph' ? block : []))),
    run: runs
      .flatMap(({ info, line, lines }) => [{ text: info.slice('run'.length), line }, ...lines])
      .map(({ text, line }) => ({ text: text.trim().replace(/^(?:\$|[-*•]) +/, ''), line }))
      .filter(({ text }) => !/^($|#|\/\/)/.test(text)),
    ...(predict && { predict }),
  };
}

function headingOf({ text, line }: Line): NonNullable<Section['heading']> {
  const start = text.search(/\\?\{(\\?#|-\\?\}$)/);
  const [, label] = /^\\?\{\\?#(.*?)\\?\}$/.exec(text.slice(start)) ?? [];
  const isStep = !/\{-\\?\}$/.test(text) || label !== undefined;
  const name = label === undefined && isStep ? text : text.slice(0, start).trim();
  return {
    name: textOf([{ text: name, line }]),
    label: label === undefined ? null : textOf([{ text: label, line }]),
    isStep,
  };
}
