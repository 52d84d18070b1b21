import { parseCss } from 'svelte/compiler';

export interface HomeSources {
  /** The home page's markup. */
  readonly body: string;
  /** The articles' stylesheet, which has the home page's rules too. */
  readonly site: string;
  /** The stylesheet that follows the home page's in `index.html`. */
  readonly application: string;
}

/** The site's rules, without those of components that the home page lacks, and those that the application repeats. */
export function homeStyles({ body, site, application }: HomeSources): string {
  const repeated = new Set(rulesOf(application));
  const isUsed = (rule: string): boolean =>
    rule.match(/svelte-\w+/g)?.some((scope) => body.includes(scope)) ?? true;
  return rulesOf(site)
    .filter((rule) => isUsed(rule) && !repeated.has(rule))
    .join('');
}

function rulesOf(css: string): string[] {
  return parseCss(css).children.map(({ start, end }) => css.slice(start, end));
}
