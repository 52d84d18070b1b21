/** Groups a document's blocks under their headings. A translation has the same structure, with only the words. */
import { TITLE_LENGTH_MAX } from '#base/limits';
import { LESSON_TEXT_MAX } from '#documents/lessons/lesson-limits';
import type { Block as ShownBlock } from '#documents/lessons/scenario';
import { plainOf, type SlideKind } from '#documents/lessons/slide';
import t from '#texts/markdown-errors';
import { blocksOf, type Block } from './blocks';
import type { SourceLine } from './document-lines';
import { FIELDS_BLOCK, isCode, nameOf, SINGLE_BLOCKS } from './fence-names';
import type { Findings } from './findings';
import { directivesIn } from './foreign-keys';
import { groupsByHeading, groupsOfDeck } from './groups';
import { headingOf, type Heading } from './heading';
import { withoutHiddenSlides } from './hidden-slides';
import { hiddenSelectorsIn } from './hiding';
import { nearMissesIn } from './near-miss';
import { joinedNotes, noteOf } from './notes';
import { isRemote } from './pictures';
import { captionOf, pictureBlocks, slideBlocks } from './shown';
import { errorAt, type Line } from './source-lines';
import { inlineOf, type InlineOptions } from './spans';
import type { Fence } from './verbatim';

export interface Section {
  /** The line of its heading, or else of its first block. */
  readonly line: number;
  /** Absent for the text before the first heading. */
  readonly heading?: Heading;
  readonly text: string;
  readonly blocks: readonly ShownBlock[];
  readonly slide: SlideKind | null;
  readonly notes: string;
  /** Whether it has nothing to show, to say or to play. */
  readonly isEmpty: boolean;
  /** The lines of its `run` blocks. */
  readonly run: readonly Line[];
  readonly predict?: Fence;
  /** Its `replay` or `include` block. */
  readonly plays?: Fence;
  readonly fields?: Fence;
}

export interface Outline {
  readonly frontMatter: readonly Line[];
  /** The notes in the front matter, which belong to the opening. */
  readonly headNotes: string;
  /** Whether rules separate its steps, and not headings. */
  readonly isRuled: boolean;
  /** The line at which each group of blocks begins, also one whose heading only introduces the ending. */
  readonly starts: readonly number[];
  /** The front matter of each slide that has its own. */
  readonly slideSettings: readonly (readonly Line[])[];
  readonly title?: string;
  readonly sections: readonly Section[];
  readonly takeaway?: Line;
  readonly fences: ReadonlyMap<(typeof SINGLE_BLOCKS)[number], Fence>;
  /** The `lesson` blocks. */
  readonly carried: readonly Fence[];
  /** The data URLs by their labels. */
  readonly definitions: ReadonlyMap<string, string>;
}

/** The lines of a `run` block that are about its step, and are no commands. */
export const ABOUT_STEP = /^(expect|show|breaks)(?: +|$)/i;

export function isCommand({ text }: Line): boolean {
  return !ABOUT_STEP.test(text);
}

/** Throws FileError for a block that never ends, and adds other errors to `findings`. */
export function outlineOf(lines: readonly SourceLine[], findings: Findings): Outline {
  const { frontMatter, blocks: typed, isDeck, links, definitions } = blocksOf(lines);
  const selectors = hiddenSelectorsIn(lines.map(({ text }) => text).join('\n'));
  const all = withoutHiddenSlides(typed, frontMatter, selectors);
  const options = { links, dropsTags: isDeck };
  const fences = all.filter((block) => block.kind === 'fence');
  for (const error of nearMissesIn(all, lines, options)) findings.add(error);
  const textOf = (text: string) => plainOf(inlineOf(text, options).spans);
  // Only the last takeaway ends the lesson, and any other is a quotation.
  const last = all
    .filter((block) => block.kind === 'takeaway')
    .findLast(({ text }) => textOf(text).length <= LESSON_TEXT_MAX);
  let takeaway = last && { line: last.line, text: textOf(last.text) };
  const isInHead = (block: Block) =>
    block.line <= (frontMatter.at(-1)?.line ?? 0) && block.line >= (frontMatter[0]?.line ?? 0) - 1;
  const blocks = all.flatMap((block): Block | [] => {
    if (block.kind === 'hidden' || block.kind === 'foreignNote') {
      findings.leaveOut(block.kind === 'hidden' ? 'hidden' : 'notes', String(block.line));
      return [];
    }
    if (block.kind === 'comment' && isInHead(block)) return [];
    if (block.kind === 'markup') findings.leaveOut('markup', block.text);
    if (block.kind === 'takeaway' && block !== last)
      return { kind: 'quote', line: block.line, text: block.whole };
    const directives = block.kind === 'comment' ? directivesIn(block.text) : null;
    for (const key of directives ?? []) findings.leaveOut('keys', key);
    return directives !== null || (['rule', 'slideSettings'].includes(block.kind) && !isDeck)
      ? []
      : block;
  });
  const titleBlock = isDeck ? blocks.find((block) => block.kind === 'heading') : titleIn(blocks);
  const title = titleBlock && headingOf(titleBlock.text, { links, dropsTags: true }).name;
  const groups = isDeck
    ? groupsOfDeck(blocks, headingDividerIn(lines))
    : groupsByHeading(blocks.filter((block) => block !== titleBlock));
  const sections: Section[] = [];
  for (const [at, group] of groups.entries()) {
    const usualSlide = !isDeck || at === 0 ? null : at === 1 ? 'title' : 'plain';
    const section = sectionOf(group, usualSlide, options, findings);
    const text = takeaway === undefined && !isDeck ? takeawayIn(section) : null;
    const previous = sections.at(-1);
    if (previous === undefined || (text === null && !onlyIntroduces(section, group))) {
      sections.push(section);
      continue;
    }
    if (text !== null) takeaway = { line: section.line, text };
    sections.splice(-1, 1, { ...previous, notes: joinedNotes(previous.notes, section.notes) });
  }
  return {
    frontMatter,
    headNotes: notesIn(all.filter(isInHead)),
    isRuled: blocks.some(({ kind }) => kind === 'rule' || kind === 'slideSettings'),
    starts: groups.flatMap(([first]) => first?.line ?? []),
    slideSettings: all.flatMap((block) => (block.kind === 'slideSettings' ? [block.lines] : [])),
    sections,
    fences: new Map(
      SINGLE_BLOCKS.flatMap((name) => {
        const fence = onlyFence(fences, [name], t().secondBlock(name), findings);
        return fence === undefined ? [] : [[name, fence] as const];
      }),
    ),
    carried: fences.filter((fence) => nameOf(fence) === 'lesson'),
    definitions,
    ...(takeaway && { takeaway }),
    ...(title !== undefined && { title: title.slice(0, TITLE_LENGTH_MAX) }),
  };
}

/** A first heading of level 1 is the title, unless the steps have that level too. */
function titleIn(blocks: readonly Block[]) {
  const [first] = blocks;
  const headings = blocks.filter((block) => block.kind === 'heading');
  const isAlone = headings.filter(({ depth }) => depth === 1).length === 1;
  if (first?.kind !== 'heading' || first.depth !== 1 || !isAlone) return undefined;
  const isOnlyStep = headings.length === 1 && blocks.some((block) => block.kind === 'fence');
  return isOnlyStep || headingOf(first.text, {}).slide !== null ? undefined : first;
}

function headingDividerIn(lines: readonly Line[]): number {
  const depths = lines.map(({ text }) => /^(?:<!-- *)?headingDivider:.*(\d)/.exec(text)?.[1]);
  return Number(depths.findLast(Boolean) ?? 0);
}

/** The text of a section that is called “Takeaway”, and has only words. */
function takeawayIn({ heading, run, predict, plays, text, blocks }: Section): string | null {
  if (heading?.label !== null || heading.slide !== null || !/^takeaway$/i.test(heading.name))
    return null;
  const parts = blocks.flatMap((block) => {
    if (block.of === 'list') return block.items.map(({ spans }) => `• ${plainOf(spans)}`);
    return 'spans' in block ? plainOf(block.spans) : [null];
  });
  const whole = [text, ...parts].filter(Boolean).join(' ');
  const isWords = run.length === 0 && (predict ?? plays) === undefined && !parts.includes(null);
  return isWords && whole !== '' && whole.length <= LESSON_TEXT_MAX ? whole : null;
}

/** Whether a heading only introduces a takeaway, or a block such as `try`. */
function onlyIntroduces({ heading, isEmpty }: Section, group: readonly Block[]): boolean {
  const hasEnding = group.some(({ kind }) => kind === 'takeaway' || kind === 'fence');
  return heading?.label === null && heading.slide === null && isEmpty && hasEnding;
}

/** `usualSlide` is what a step of a deck is if it plays nothing. */
function sectionOf(
  group: readonly Block[],
  usualSlide: SlideKind | null,
  options: InlineOptions,
  findings: Findings,
): Section {
  const [first] = group;
  const heading = first?.kind === 'heading' ? headingOf(first.text, options) : undefined;
  const body = group.slice(heading === undefined ? 0 : 1);
  const fences = body.filter((block) => block.kind === 'fence');
  const run = fences
    .filter((fence) => nameOf(fence) === 'run')
    .flatMap(({ info, line, lines }) => [{ text: info.slice('run'.length), line }, ...lines])
    .map(({ text, line }) => ({ text: text.trim().replace(/^(?:\$|[-*•]) +/, ''), line }))
    .filter(({ text }) => !/^($|#|\/\/)/.test(text));
  const predict = onlyFence(fences, ['predict'], t().secondPrediction, findings);
  const plays = onlyFence(fences, ['replay', 'include'], t().playsTwo, findings);
  const fields = onlyFence(fences, [FIELDS_BLOCK], t().givenTwice(FIELDS_BLOCK), findings);
  const line = first?.line ?? 1;
  const hasCommands = run.some(isCommand);
  if (plays !== undefined && hasCommands) findings.add(errorAt(plays.line, t().playsTwo));
  const isPlayed = hasCommands || plays !== undefined;
  if (isPlayed && heading?.slide) findings.add(errorAt(line, t().slideWithCommands));
  const caption = captionOf(body, options);
  const needsSlide =
    caption.blocks.some((block) => block.of === 'picture' && !isRemote(block.name)) ||
    body.some(({ kind }) => kind === 'list' || kind === 'table') ||
    fences.some(isCode);
  const slide = isPlayed ? null : (heading?.slide ?? usualSlide ?? (needsSlide ? 'plain' : null));
  const shown = slide === null ? caption : { text: '', blocks: slideBlocks(body, options) };
  const hasWords =
    caption.text !== '' ||
    caption.blocks.some(({ of }) => of !== 'picture') ||
    body.some((block) => (block.kind === 'comment' ? !block.isInBlock : block.kind === 'markup'));
  return {
    line,
    ...(heading && { heading }),
    text: shown.text,
    blocks: [...pictureBlocks(heading?.pictures ?? []), ...shown.blocks],
    slide,
    notes: notesIn(body),
    isEmpty: !hasWords && !needsSlide && run.length === 0 && !(predict ?? plays ?? fields),
    run,
    ...(predict && { predict }),
    ...(plays && { plays }),
    ...(fields && { fields }),
  };
}

function notesIn(blocks: readonly Block[]): string {
  return joinedNotes(
    ...blocks.map((block) => (block.kind === 'comment' ? noteOf(block.text) : '')),
  );
}

/** The first fence with one of these names. A second one is an error with this reason. */
function onlyFence(
  fences: readonly Fence[],
  names: readonly string[],
  reason: string,
  findings: Findings,
): Fence | undefined {
  const [first, second] = fences.filter((fence) => names.includes(nameOf(fence)));
  if (second !== undefined) findings.add(errorAt(second.line, reason));
  return first;
}
