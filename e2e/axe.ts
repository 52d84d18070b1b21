import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from '@playwright/test';
import type Axe from 'axe-core';

const SOURCE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

const ALL_RULES: Axe.RunOnly = {
  type: 'tag',
  values: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'],
};
/** A theme changes only colours, so only these rules can have a different result in another theme. */
const COLOR_RULES: Axe.RunOnly = { type: 'rule', values: ['color-contrast', 'link-in-text-block'] };

interface Scope {
  /** A CSS selector. Scanning a part is much cheaper when the rest of the page has been scanned already. */
  readonly within?: string;
}

/** Violations of WCAG 2.2 AA and of axe's best practices, one line each. */
export function violations(page: Page, scope: Scope = {}): Promise<readonly string[]> {
  return runAxe(page, ALL_RULES, scope);
}

/** Violations in the light theme, followed by the colour violations in the dark theme. */
export async function violationsInBothThemes(
  page: Page,
  scope: Scope = {},
): Promise<readonly string[]> {
  const light = await violations(page, scope);
  await page.emulateMedia({ colorScheme: 'dark' });
  const dark = await runAxe(page, COLOR_RULES, scope);
  await page.emulateMedia({ colorScheme: 'light' });
  return [...light, ...dark.map((line) => `dark theme: ${line}`)];
}

/**
 * Injects axe once per document. `@axe-core/playwright` injects it on every call, and again into a second page that
 * merges the results of iframes. That costs six times the CPU, and no page that is checked here has an iframe.
 */
async function runAxe(page: Page, runOnly: Axe.RunOnly, scope: Scope): Promise<string[]> {
  const { within = 'html' } = scope;
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(SOURCE);
  return await page.evaluate(
    async ({ within, runOnly }) => {
      const { axe } = window as unknown as { axe: typeof Axe };
      const results = await axe.run(within, { runOnly, resultTypes: ['violations', 'incomplete'] });
      // For axe, text in the very colour of its background may be hidden on purpose, so it only asks for a review.
      const invisible = results.incomplete.map(({ id, nodes }) => ({
        id,
        nodes: nodes.filter(({ any }) =>
          any.some(
            ({ data }) => (data as { messageKey?: string } | null)?.messageKey === 'equalRatio',
          ),
        ),
      }));
      return [...results.violations, ...invisible].flatMap(({ id, nodes }) =>
        nodes.map(({ target, html }) => `${id}: ${target.join(' ')} ${html.slice(0, 120)}`),
      );
    },
    { within, runOnly },
  );
}
