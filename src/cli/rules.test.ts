import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { rulesMarkdown } from './rules';

it('docs/reference/rules.md is up to date (if not, run `npm run rules`)', () => {
  const committed = readFileSync(new URL('../../docs/reference/rules.md', import.meta.url), 'utf8');
  expect(committed.replaceAll('\r\n', '\n')).toBe(rulesMarkdown());
});
