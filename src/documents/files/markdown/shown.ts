/** What a section shows: a caption with blocks below it, or only the blocks of a slide. */
import { chunk } from 'es-toolkit';
import { BLOCK_TEXT_MAX, LESSON_LIST_MAX, LESSON_TEXT_MAX } from '#documents/lessons/lesson-limits';
import type { Block as ShownBlock, Spans } from '#documents/lessons/scenario';
import { plainOf } from '#documents/lessons/slide';
import { linkProblem } from '../slide-link';
import type { Block } from './blocks';
import { isCode, nameOf } from './fence-names';
import { cutAt, inlineOf, joined, type Inline, type InlineOptions } from './spans';
import type { Fence } from './verbatim';

/** Marp's words for the place and the size of a picture, which it has in the description. */
const MARP_WORDS =
  /^((bg|left|right|fit|cover|contain|vertical|auto)(:\d+%)?( |$)|(w|h|width|height):\S+( |$)|\d+%( |$))+/;

/** The name of a picture is still the path or the URL that the document gives. */
export function pictureBlocks(pictures: Inline['pictures']): readonly ShownBlock[] {
  return pictures.map(({ href, text }) => ({
    of: 'picture',
    name: href,
    description: (/^(bg\b|\w+:\d)/.test(text) ? text.replace(MARP_WORDS, '') : text).slice(
      0,
      LESSON_TEXT_MAX,
    ),
  }));
}

export function slideBlocks(blocks: readonly Block[], { links }: InlineOptions): ShownBlock[] {
  return blocks.flatMap((block) => shownOf(block, { ...(links && { links }), dropsTags: true }));
}

/** The paragraphs are the caption, for as long as they fit. */
export function captionOf(blocks: readonly Block[], options: InlineOptions) {
  let text = '';
  let isFull = false;
  const below = blocks.flatMap((block) => {
    if (isFull || (block.kind !== 'paragraph' && block.kind !== 'quote'))
      return shownOf(block, options);
    const { spans, pictures } = inlineOf(block.text, options);
    const own = plainOf(spans);
    const gap = text === '' || own === '' ? '' : joined(`${text.at(-1)}\n${own[0]}`).slice(1, -1);
    isFull = (text + gap + own).length > LESSON_TEXT_MAX;
    if (isFull) return shownOf(block, options);
    text += gap + own;
    return pictureBlocks(pictures);
  });
  return { text, blocks: below };
}

function shownOf(block: Block, options: InlineOptions): readonly ShownBlock[] {
  const pictures: ShownBlock[] = [];
  const spansOf = (text: string): Spans => {
    const inline = inlineOf(text, options);
    pictures.push(...pictureBlocks(inline.pictures));
    return inline.spans;
  };
  switch (block.kind) {
    case 'paragraph':
      return paragraphOf(inlineOf(block.text, options));
    case 'heading':
    case 'subheading':
    case 'quote': {
      const of = block.kind === 'quote' ? 'quote' : 'heading';
      const spans = spansOf(block.text);
      return [...(spans.length === 0 ? [] : [{ of, spans } as const]), ...pictures];
    }
    case 'list': {
      const items = block.items.map(({ text, depth, number }) => ({
        spans: spansOf(text),
        ...(depth > 0 && { depth }),
        ...(number !== null && { number }),
      }));
      const lists = chunk(items, LESSON_LIST_MAX);
      return [...lists.map((own) => ({ of: 'list', items: own }) as const), ...pictures];
    }
    case 'table': {
      const rows = block.rows.map((row) => row.map(spansOf));
      const tables = chunk(rows, LESSON_LIST_MAX);
      return [...tables.map((own) => ({ of: 'table', rows: own }) as const), ...pictures];
    }
    case 'fence':
      return isCode(block) ? codeOf(block) : [];
    case 'comment':
    case 'foreignNote':
    case 'hidden':
    case 'markup':
    case 'rule':
    case 'slideSettings':
    case 'takeaway':
      return [];
  }
}

function paragraphOf({ spans, pictures, href }: Inline): readonly ShownBlock[] {
  const isLink = href !== null && linkProblem(href) === null;
  const hasText = spans.length > 0 && !(isLink && plainOf(spans) === href);
  return [
    ...(hasText ? [{ of: 'paragraph', spans } as const] : []),
    ...(isLink ? [{ of: 'link', href } as const] : []),
    ...pictureBlocks(pictures),
  ];
}

function codeOf(fence: Fence): readonly ShownBlock[] {
  const indent = new RegExp(`^[ \\t]{0,${fence.indent}}`);
  const code = fence.lines.map(({ raw }) => raw.replace(indent, '')).join('\n');
  // Slidev has options after the language, as in `ts{2,3}`.
  const language = /^[\w+#.-]{1,40}/.exec(nameOf(fence))?.[0];
  return cutAt(code, BLOCK_TEXT_MAX).map((text) => ({
    of: 'code',
    text,
    ...(language !== undefined && { language }),
  }));
}
