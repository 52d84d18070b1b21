/** The slides that Slidev, reveal.js, Quarto or the CSS of a Marp deck would not show. */
import type { Block } from './blocks';
import { endsSlide } from './document-lines';
import { nameOf } from './fence-names';
import { hidesSlide } from './foreign-keys';
import { privacyOf } from './hiding';
import type { Line } from './source-lines';

/** reveal.js gives a slide its attributes in a comment, and Marp its classes. */
const SLIDE_ATTRIBUTES = /^\s*\.slide:/;
const SLIDE_CLASSES = /^\s*_?class: *\[?["']?([^\]"'\n]*)/m;
const HEADING_ATTRIBUTES = /\{([^{}]*)\}$/;

/** A lesson that the file carries belongs to no slide, although it follows the last one. */
function isCarried(block: Block): boolean {
  return block.kind === 'fence' && nameOf(block) === 'lesson';
}

/** Puts one `hidden` block in the place of each hidden slide. Its rule or its settings stay, because they end the slide above. */
export function withoutHiddenSlides(
  blocks: readonly Block[],
  frontMatter: readonly Line[],
  hiddenSelectors: ReadonlySet<string>,
): readonly Block[] {
  const isBorder = (block: Block) =>
    block.kind === 'rule' ||
    block.kind === 'slideSettings' ||
    (block.kind === 'paragraph' && endsSlide(block.text));
  const hides = (attributes: string) => privacyOf('', attributes, hiddenSelectors) !== null;

  function isMark(block: Block, at: number): boolean {
    if (block.kind === 'slideSettings') return hidesSlide(block.lines);
    // Slidev also reads a slide's settings from a block of YAML at its start.
    if (block.kind === 'fence')
      return at <= 1 && /^ya?ml$/.test(block.info) && hidesSlide(block.lines);
    if (block.kind === 'markup') return block.hidesSlide === true;
    if (block.kind !== 'comment') return false;
    return SLIDE_ATTRIBUTES.test(block.text)
      ? hides(block.text.replace(SLIDE_ATTRIBUTES, ''))
      : /^\s*_?(hide|hidden|disabled): *true *$/im.test(block.text) ||
          hides(`class="${SLIDE_CLASSES.exec(block.text)?.[1]?.replaceAll(',', ' ') ?? ''}"`);
  }

  const hasBorders = blocks.some(isBorder);
  const slides: Block[][] = [[]];
  for (const block of blocks) {
    if (hasBorders ? isBorder(block) : block.kind === 'heading') slides.push([]);
    slides.at(-1)?.push(block);
  }
  const shown = slides.flatMap((slide, at): readonly Block[] => {
    const [first] = slide;
    const isHidden = slide.some(isMark) || (at === 0 && hidesSlide(frontMatter));
    if (first === undefined || !isHidden) return slide;
    return [
      ...(isBorder(first) ? [first] : []),
      { kind: 'hidden', line: first.line },
      ...slide.filter(isCarried),
    ];
  });

  // A heading's attributes hide everything below it, up to a heading of its own level.
  let hiddenDepth = 0;
  return shown.flatMap((block): Block | [] => {
    if (isBorder(block) || (block.kind === 'heading' && block.depth <= hiddenDepth))
      hiddenDepth = 0;
    if (hiddenDepth > 0 && !isCarried(block)) return [];
    if (block.kind !== 'heading') return block;
    const attributes = HEADING_ATTRIBUTES.exec(block.text)?.[1] ?? '';
    if (!hides(attributes.replace(/(?<=^| )\./g, ''))) return block;
    hiddenDepth = block.depth;
    return { kind: 'hidden', line: block.line };
  });
}
