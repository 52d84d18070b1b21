/** Reads a line of Markdown as text in styles. It keeps no markup. */
import { decodeHTMLStrict } from 'entities/decode';
import { Lexer, Tokenizer, type Links, type MarkedToken, type Token, type Tokens } from 'marked';
import { BLOCK_TEXT_MAX, LESSON_LIST_MAX } from '#documents/lessons/lesson-limits';
import type { Spans } from '#documents/lessons/scenario';
import { plainOf } from '#documents/lessons/slide';
import { isMarkup, pictureOfTag, TAG } from './html';

type Span = Spans[number];

export interface Inline {
  readonly spans: Spans;
  readonly pictures: readonly { readonly href: string; readonly text: string }[];
  /** Where it leads, if it is only a link. */
  readonly href: string | null;
}

export interface InlineOptions {
  /** The document's reference definitions. */
  readonly links?: Links;
  /** Without this, a tag stays as it is written. */
  readonly dropsTags?: boolean;
}

/** A text that is longer or has more marks keeps them, because the time for emphasis and links grows faster than the square. */
const SPELLING_MAX = BLOCK_TEXT_MAX;
const MARKS_MAX = 200;
const HAN = '[\\p{Script=Han}\\u3001-\\u303f\\uff00-\\uffef]';
const BREAK_IN_HAN = new RegExp(`(?<=${HAN})\\n(?=${HAN})`, 'gu');
/** A script or a style, unless it is code or is escaped. */
const NEVER_SHOWN = /(\\.|`[^`]*`)|<(script|style)[ >][^<]*<\/\2>/gi;
/** CommonMark wants brackets around a path with a space, and the name of a screenshot has several. */
const SPACED_PATH =
  /(?<![`\\])(!\[[^\][\n]{0,1000}\]\()(?=[^<>")\n]* )([^<>"\n]{1,300}?\.(?:png|jpe?g|gif|webp|svg))(?=\))/gi;
const LEADING_TAG = new RegExp(`^${TAG.source}`, 'i');

class InlineTokenizer extends Tokenizer {
  override tag(source: string): Tokens.Tag | undefined {
    const [raw] = LEADING_TAG.exec(source) ?? [];
    if (raw === undefined) return undefined;
    return { type: 'html', raw, text: raw, inLink: false, inRawBlock: false, block: false };
  }
}

/** Lines as one. Han text has no space where a line ends. */
export function joined(lines: string): string {
  return lines.replace(BREAK_IN_HAN, '').replaceAll('\n', ' ');
}

/** A number stands for its own code point, also for a control character, which HTML would replace. */
export function withoutEntities(text: string): string {
  return text.replace(
    /&(#x?)?(\w{1,31});/g,
    (entity, numeric: string | undefined, name: string) => {
      if (numeric === undefined) return name === 'nbsp' ? ' ' : decodeHTMLStrict(entity);
      const code = Number(numeric === '#' ? name : `0x${name}`);
      return code <= 0x10ffff ? String.fromCodePoint(code) : entity;
    },
  );
}

export function inlineOf(markdown: string, { links, dropsTags }: InlineOptions = {}): Inline {
  const shown = dropsTags ? markdown.replace(NEVER_SHOWN, '$1') : markdown;
  const line = joined(shown.replace(SPACED_PATH, '$1<$2>').replaceAll('\\\n', '\n'))
    .replace(/ {2,}/g, ' ')
    .trim();
  const route = /^<(#\/[^\s<>]*)>$/.exec(line)?.[1];
  if (route !== undefined) return { spans: [{ text: route }], pictures: [], href: route };
  const isHuge = line.length > SPELLING_MAX || line.replace(/\\.|[^*_~[]/g, '').length > MARKS_MAX;
  if (isHuge) return { spans: plainSpans(line), pictures: [], href: null };
  const lexer = new Lexer({ gfm: true, tokenizer: new InlineTokenizer() });
  if (links !== undefined) lexer.tokens.links = links;
  const tokens = lexer.inlineTokens(line) as MarkedToken[];
  const spans: Span[] = [];
  const pictures: Inline['pictures'][number][] = [];
  let hasGaps = false;

  function add(text: string, style: Span['style']): void {
    const last = spans.at(-1);
    const own = hasGaps && last?.text.endsWith(' ') !== false ? text.trimStart() : text;
    if (last !== undefined && last.style === style)
      spans.splice(-1, 1, { ...last, text: last.text + own });
    else if (own !== '') spans.push({ text: own, ...(style && { style }) });
  }

  function walk(inner: readonly Token[], style?: Span['style']): void {
    for (const token of inner as MarkedToken[]) {
      if (token.type === 'image') {
        pictures.push({ href: token.href, text: plainOf(inlineOf(altOf(token)).spans) });
        hasGaps = true;
      } else if (token.type === 'html' && dropsTags && isMarkup(token.raw, line)) {
        pictures.push(...[pictureOfTag(token.raw)].filter((picture) => picture !== null));
        hasGaps = true;
        if (/^<(br|\/(p|div|li|t[dh]))\b/i.test(token.raw)) add(' ', style);
        if (/^<sup>/i.test(token.raw)) add('^', style);
      }
      // A tilde means “about” more often than it strikes out.
      else if (token.type === 'del' || token.type === 'html') add(token.raw, style);
      else if (token.type === 'strong') walk(token.tokens, 'strong');
      else if (token.type === 'em') walk(token.tokens, style ?? 'emphasis');
      else if (token.type === 'link') walk(token.tokens, style);
      else if (token.type === 'codespan') add(token.text, 'code');
      else if (token.type === 'text') add(withoutEntities(token.raw), style);
      else add('text' in token ? token.text : ' ', style);
    }
  }

  walk(tokens);
  const [only] = tokens;
  const last = spans.at(-1);
  if (last?.text.endsWith(' ') && !line.endsWith(';'))
    spans.splice(-1, 1, ...[{ ...last, text: last.text.trimEnd() }].filter(({ text }) => text));
  return {
    spans: spans.length > LESSON_LIST_MAX ? plainSpans(plainOf(spans)) : spans,
    pictures,
    href: tokens.length === 1 && only?.type === 'link' && pictures.length === 0 ? only.href : null,
  };
}

/** Whether a picture is begun and is not read as one, so that its path would be shown as text. */
export function hasBrokenPicture(markdown: string, options: InlineOptions): boolean {
  const begun = markdown.replace(/\\.|``.*?``|`[^`]*`/g, '').match(/!\[|！\[[^\]]{0,200}\][(（]/g);
  return begun !== null && begun.length > inlineOf(markdown, options).pictures.length;
}

/** The description as it was typed. It has no pictures of its own. */
function altOf({ raw }: Tokens.Image): string {
  return /^!\[((?:\\.|[^\\\]])*)/s.exec(raw)?.[1] ?? '';
}

function plainSpans(text: string): Spans {
  return cutAt(text, BLOCK_TEXT_MAX).map((each) => ({ text: each }));
}

/** A text in pieces of at most this length. */
export function cutAt(text: string, length: number): readonly string[] {
  const count = Math.max(1, Math.ceil(text.length / length));
  return Array.from({ length: count }, (_, at) => text.slice(at * length, (at + 1) * length));
}
