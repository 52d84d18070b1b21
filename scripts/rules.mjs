// npm run rules: writes docs/reference/rules.md from the models' rule references.
import { writeFileSync } from 'node:fs';
import { importTypeScript } from './typescript.mjs';

const { rulesMarkdown } = await importTypeScript('src/cli/rules.ts');
writeFileSync(new URL('../docs/reference/rules.md', import.meta.url), rulesMarkdown());
