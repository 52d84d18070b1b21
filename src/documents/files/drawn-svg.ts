/**
 * Keeps of an SVG file only what draws it. Drawing programs also record the author, the file's path, the names of the layers,
 * hidden layers, and the whole source of a diagram.
 */
import {
  isComment,
  isDirective,
  isTag,
  type ChildNode,
  type Element,
  type ParentNode,
} from 'domhandler';
import { DomUtils, parseDocument } from 'htmlparser2';

const NEVER_DRAWN = ['metadata', 'title', 'desc', 'script'];
/** Elements that are drawn only where something refers to them. So are the children of `defs`. */
const TEMPLATES = ['symbol', 'pattern', 'marker', 'mask', 'clipPath'];
const OF_EDITORS = /^(content$|data-|aria-|xlink:title$|(?!xlink:|xml:|xmlns:)[^:]+:)/;
const ANIMATIONS = /^(set|animate\w*)$/;

const OPENING_TAG = /<[^\s/>]+(?:\s+[^\s=>]+\s*=\s*(?:"[^"]*"|'[^']*'))*/y;
const ATTRIBUTE = /\s+([^\s=]+)\s*=\s*(?:"[^"]*"|'[^']*')/g;
/** What only a removed element referred to goes in the next round. */
const ROUNDS_MAX = 8;

/** The start and the exclusive end of a part of the file. */
type Range = readonly [number, number];

/** The file is a binary string. Parts are cut out of it, so whatever is kept has the same bytes. */
export function drawnSvg(file: string): string {
  let kept = file;
  for (let round = 0; round < ROUNDS_MAX; round += 1) {
    const ranges = undrawnIn(kept).sort(([one], [other]) => one - other);
    if (ranges.length === 0) break;
    let [shorter, at] = ['', 0];
    for (const [start, end] of ranges) {
      shorter += kept.slice(at, start);
      at = Math.max(at, end);
    }
    kept = shorter + kept.slice(at);
  }
  return kept;
}

function undrawnIn(file: string): Range[] {
  const options = { xmlMode: true, decodeEntities: false };
  const document = parseDocument(file, {
    ...options,
    withStartIndices: true,
    withEndIndices: true,
  });
  const elements = DomUtils.findAll(() => true, document.children);
  const css = DomUtils.textContent(elements.filter(({ name }) => name.endsWith('style')));
  const inCss = new Set(css.match(/[\w-]+/g));
  const referenced = new Set(elements.flatMap(referencesOf));
  const isReferenced = ({ attribs: { id } }: Element) =>
    id !== undefined && (referenced.has(id) || inCss.has(id));
  const isHidden = hiddenTest(css, elements);
  const ranges: Range[] = [];

  function cut({ startIndex, endIndex }: ChildNode): void {
    ranges.push([startIndex ?? 0, (endIndex ?? 0) + 1]);
  }

  function cutAttributes(element: Element): void {
    const start = element.startIndex ?? 0;
    OPENING_TAG.lastIndex = start;
    const [tag = ''] = OPENING_TAG.exec(file) ?? [];
    for (const { 0: whole, 1: name = '', index } of tag.matchAll(ATTRIBUTE)) {
      const isSelected = name.startsWith('data-') && inCss.has(name);
      if (name === 'id' ? !isReferenced(element) : OF_EDITORS.test(name) && !isSelected)
        ranges.push([start + index, start + index + whole.length]);
    }
  }

  /** True if the node has an element that something refers to. */
  function walk(
    node: ParentNode,
    { isDrawn, isHtml }: { isDrawn: boolean; isHtml: boolean },
  ): boolean {
    let isNeeded = false;
    for (const child of node.children) {
      if (!isTag(child)) {
        if (isComment(child) || (!isDrawn && !isDirective(child) && !isDefs(node))) cut(child);
        continue;
      }
      const name = child.name.replace(/^svg:/, '');
      if ((!isHtml && name.includes(':')) || NEVER_DRAWN.includes(name)) {
        cut(child);
        continue;
      }
      const isTemplate = TEMPLATES.includes(name) || isDefs(node);
      const isUsed = isReferenced(child) || name === 'style' || name.startsWith('font');
      const draws = isUsed || !isTag(node) || (isDrawn && !isTemplate && !isHidden(child));
      const inside = { isDrawn: draws, isHtml: isHtml || name === 'foreignObject' };
      const holdsNeeded = walk(child, inside) || isUsed;
      if (draws || holdsNeeded) cutAttributes(child);
      else cut(child);
      isNeeded ||= holdsNeeded;
    }
    return isNeeded;
  }

  walk(document, { isDrawn: true, isHtml: false });
  return ranges;
}

function isDefs(node: ParentNode): boolean {
  return isTag(node) && /^(svg:)?defs$/.test(node.name);
}

/** The ids that an element names in links, in paints and in the timing of an animation. */
function referencesOf({ attribs }: Element): readonly string[] {
  return Object.entries(attribs).flatMap(([name, value]) => {
    if (name.endsWith('href')) return value.startsWith('#') ? value.slice(1) : [];
    if (name === 'begin' || name === 'end') return value.split(/[\s;.+]/);
    return [...value.matchAll(/url\([^#)]{0,10}#([^)"'&]+)/g)].map(([, id = '']) => id.trim());
  });
}

/** Tells whether an element is never visible. One that an animation or a media query may show is not. */
function hiddenTest(css: string, elements: readonly Element[]): (element: Element) => boolean {
  const declarationsOf = new Map<string, string>();
  for (const rule of /@(media|keyframes|supports)/.test(css) ? [] : css.split('}')) {
    const [selectors = '', declarations = ''] = rule.split('{');
    for (const selector of selectors.split(',').map((each) => each.trim()))
      declarationsOf.set(selector, `${declarationsOf.get(selector) ?? ''};${declarations}`);
  }
  const isAnimated =
    css.includes('@keyframes') || elements.some(({ name }) => ANIMATIONS.test(name));
  const styleOf = ({ attribs }: Element): string =>
    [
      ...['display', 'visibility', 'opacity'].flatMap((name) =>
        name in attribs ? `${name}:${attribs[name]}` : [],
      ),
      ...(attribs['class']?.split(/\s+/) ?? []).map((name) => declarationsOf.get(`.${name}`)),
      attribs['style'],
    ].join(';');
  // A child can make itself visible again.
  const canShowAgain = /visibility\s*:\s*visible/.test(css + elements.map(styleOf).join(';'));
  return (element) => {
    const style = styleOf(element);
    const valueOf = (name: string) =>
      [...style.matchAll(new RegExp(`(?:^|;)\\s*${name}\\s*:\\s*([\\w.]+)`, 'g'))].at(-1)?.[1];
    if (
      style === '' ||
      element.children.some((child) => isTag(child) && ANIMATIONS.test(child.name))
    )
      return false;
    if (valueOf('display') === 'none') return true;
    if (isAnimated) return false;
    return (
      Number(valueOf('opacity')) === 0 || (!canShowAgain && valueOf('visibility') === 'hidden')
    );
  };
}
