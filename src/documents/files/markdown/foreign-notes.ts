/** The speaker's notes of reveal.js, which are no comments: what follows `Note:` on a slide, and Pandoc's `::: notes`. */
import { endsSlide, HEADING, trimmed } from './document-lines';
import { hidesSlide, keysIn } from './foreign-keys';
import type { Line } from './source-lines';
import type { Verbatim } from './verbatim';

const NOTE_LINE = /^notes?:/i;
const NOTES_DIV = /^:{3,} *(notes|\{ *\.notes *\})$/;

interface Split {
  readonly frontMatter: readonly Line[];
  readonly parts: readonly Verbatim[];
  readonly prose: readonly Line[];
}

/** Makes comments of such notes. A block of ours ends one, so that a `run` block can be added anywhere on a slide. */
export function withForeignNotes({ frontMatter, parts, prose }: Split): Split {
  // Marp and Slidev show a line that begins with “Note:”, and only Slidev has settings for one slide.
  const isShownThere =
    keysIn(frontMatter).some(({ text }) => text === 'marp') ||
    parts.some((part) => part.kind === 'slideSettings' && !hidesSlide(part.lines));
  // Directly below a text, any rule but `---` underlines a heading.
  const isBorder = (at: number) =>
    trimmed(prose[at]) === '---' ||
    (endsSlide(trimmed(prose[at])) && trimmed(prose[at - 1]) === '');
  const hasSlides =
    prose.some((_, at) => isBorder(at)) ||
    parts.some((part) => part.kind === 'comment' && /^\s*\.(slide|element)\b/.test(part.text));
  const blockAt = new Map(parts.flatMap((part) => ('lines' in part ? [[part.line, part]] : [])));
  const notes: { line: number; texts: string[]; isDiv: boolean }[] = [];
  const inNotes = new Set<Verbatim>();
  let open: (typeof notes)[number] | null = null;
  const rest = prose.map((each, at) => {
    const text = trimmed(each);
    const block = blockAt.get(each.line);
    const isCode = block?.kind === 'fence' && !block.isOwn;
    const isCarried = isCode && /^lesson\b/i.test(block.info);
    const startsStep = HEADING.test(text) && trimmed(prose[at - 1]) === '' && !open?.isDiv;
    if (isBorder(at) || (block !== undefined && !isCode) || isCarried) open = null;
    // Up to the next rule, a heading belongs to the note, unless commands follow it.
    else if (open !== null && startsStep && playsBeforeBorder(at)) open = null;
    if (open === null) {
      const isDiv = NOTES_DIV.test(text);
      if (!isDiv && !(hasSlides && !isShownThere && NOTE_LINE.test(text))) return each;
      open = { line: each.line, texts: [isDiv ? '' : text.replace(NOTE_LINE, '')], isDiv };
      notes.push(open);
    } else if (open.isDiv && /^:{3,}$/.test(text)) open = null;
    else if (isCode) {
      inNotes.add(block);
      open.texts.push(...block.lines.map(({ raw }) => raw));
    } else open.texts.push(each.text);
    return { ...each, text: '' };
  });

  function playsBeforeBorder(heading: number): boolean {
    for (let at = heading + 1; at < prose.length && !isBorder(at); at += 1) {
      const block = blockAt.get(prose[at]?.line ?? 0);
      if (block?.kind === 'fence' && block.isOwn) return true;
      if (HEADING.test(trimmed(prose[at]))) break;
    }
    return false;
  }

  const comments = notes.flatMap(({ line, texts }): Verbatim[] => [
    { kind: 'comment', line, text: texts.join('\n').replace(/\n{3,}/g, '\n\n') },
    { kind: 'foreignNote', line },
  ]);
  const others = parts.filter((part) => !inNotes.has(part));
  return { frontMatter, parts: [...others, ...comments], prose: rest };
}
