/** The ways in which HTML, CSS and slide programs keep something from an audience. */

/** A note is for the speaker. What is hidden is for nobody. */
export type Privacy = 'note' | 'hidden';

const NOT_DRAWN = /(?<![\w-])(?:display\s*:\s*none|visibility\s*:\s*(?:hidden|collapse))/gi;
const TRANSPARENT = /(?<![\w-])opacity\s*:\s*0(?![.\d])/i;
const ATTRIBUTE = /([^\s="'/]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|“([^”]*)”|(\S+)))?/g;
/** The classes of UnoCSS, which Slidev has, and of the usual style sheets. Slidev also takes them as attributes. */
const HIDING_CLASS = /^!?(hidden|hide|invisible|sr-only|visually-hidden|d-none)!?$/i;
const STRUCK_OUT = ['del', 's', 'strike'];
/** Characters before a rule's declaration in which its selectors are looked for. */
const RULE_MAX = 500;

/** The elements and the classes, such as `aside` and `.draft`, that the CSS anywhere in a text hides. */
export function hiddenSelectorsIn(text: string): ReadonlySet<string> {
  const selectors = [...text.matchAll(NOT_DRAWN)]
    .flatMap(({ index }) => {
      const [before = '', ...rules] = text.slice(Math.max(0, index - RULE_MAX), index).split('{');
      if (rules.at(-1)?.includes('}') !== false) return [];
      const list = (rules.at(-2) ?? before).split(/[}|]|<style[^>]*>/).at(-1) ?? '';
      return list.split(',');
    })
    .flatMap((selector) => /(?:^|[\s>])(?:\w*(\.[\w-]+)|(\w+))\s*$/.exec(selector)?.slice(1) ?? []);
  return new Set(selectors.filter(Boolean));
}

/** Null for an element that the audience sees. `attributes` is the rest of its opening tag. */
export function privacyOf(
  element: string,
  attributes: string,
  hiddenSelectors: ReadonlySet<string>,
): Privacy | null {
  const values = new Map(
    [...attributes.matchAll(ATTRIBUTE)].map(([, name = '', ...quoted]) => [
      name.toLowerCase(),
      quoted.join('').trim(),
    ]),
  );
  const valueOf = (name: string) => values.get(name) ?? '';
  const name = element.toLowerCase();
  const classes = valueOf('class').split(/\s+/);
  const condition = valueOf('v-if') || valueOf('v-show');
  // Slidev draws a `RenderWhen` only in the views that it names.
  const views = name.replace('-', '') === 'renderwhen' ? attributes : condition;
  if (
    classes.includes('notes') ||
    (name === 'aside' && /\bnote\b/.test(valueOf('class'))) ||
    /(?<!![\w$.]*)\b(is)?presenter/i.test(views)
  )
    return 'note';
  const isHidden =
    STRUCK_OUT.includes(name) ||
    // A template with attributes fills one of Vue's slots.
    (name === 'template' && values.size === 0) ||
    [...values.keys(), ...classes].some((word) => HIDING_CLASS.test(word)) ||
    [valueOf('data-visibility'), valueOf('visibility')].includes('hidden') ||
    /^(false|0)$/.test(condition) ||
    valueOf('style').search(NOT_DRAWN) >= 0 ||
    TRANSPARENT.test(valueOf('style')) ||
    [name, ...classes.map((each) => `.${each}`)].some((each) => hiddenSelectors.has(each));
  return isHidden ? 'hidden' : null;
}
