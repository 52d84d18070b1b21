/** A step's heading, which may end with attributes: `{#label}`, a kind of slide such as `{.decision}`, or `{-}`. */
import { LESSON_TEXT_MAX, STEP_NAME_MAX } from '#documents/lessons/lesson-limits';
import { SLIDE_KINDS } from '#documents/lessons/lesson-names';
import { plainOf, type SlideKind } from '#documents/lessons/slide';
import { entityOf, markdownOf } from './prose';
import { inlineOf, type Inline, type InlineOptions } from './spans';

/** Ends a heading whose commands are no step. */
export const NO_STEP = '{-}';

export interface Heading {
  readonly name: string;
  readonly label: string | null;
  readonly isStep: boolean;
  readonly slide: SlideKind | null;
  readonly pictures: Inline['pictures'];
}

export const SLIDE_CLASSES = SLIDE_KINDS.map(classOf);

const CLASSES = /(?<=^| )\.[\w-]+(?= |$)/g;

export function headingOf(whole: string, options: InlineOptions): Heading {
  const text = whole.slice(0, 10 * LESSON_TEXT_MAX);
  const start = text.search(/\\?\{ *(\\?#|\.[a-z][^{]*$|-\\?\}$)/);
  const [, inside = ''] = /^\\?\{(.*?)\\?\}$/.exec(text.slice(start)) ?? [];
  const classes: readonly string[] = inside.match(CLASSES) ?? [];
  const slide = SLIDE_KINDS.find((kind) => classes.includes(classOf(kind))) ?? null;
  const [, label] = /^\\?#(.*)$/.exec(inside.replace(CLASSES, '').trim()) ?? [];
  const hasAttributes = label !== undefined || slide !== null || inside === '-';
  const { spans, pictures } = inlineOf(hasAttributes ? text.slice(0, start) : text, options);
  return {
    name: plainOf(spans).slice(0, LESSON_TEXT_MAX),
    label: label === undefined ? null : plainOf(inlineOf(label).spans),
    isStep: inside !== '-',
    slide,
    pictures,
  };
}

export function writeHeading(name: string, label: string | null, slide: SlideKind | null): string {
  const attributes = [
    ...(label === null ? [] : [`#${spelled(label).replaceAll(' .', ' \\.')}`]),
    ...(slide === null ? [] : [classOf(slide)]),
  ];
  const end = attributes.length === 0 ? '' : `{${attributes.join(' ')}}`;
  return ['##', spelled(name), end].filter(Boolean).join(' ');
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

function classOf(kind: SlideKind): string {
  return kind === 'plain' ? '.slide' : `.${kind}`;
}

/** A backslash does not keep a brace from beginning attributes, because Notion writes one there. */
function spelled(text: string): string {
  const line = markdownOf(text);
  return /\{ *\\?[#.-]|[{｛][^{]*\p{L}[^{]*[}｝]$|(^| )#+$|\\$/u.test(line)
    ? text.replace(/[^\p{L}\p{N} ,]|^ | $|(?<= ) /gu, entityOf)
    : line;
}
