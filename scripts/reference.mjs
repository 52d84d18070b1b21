// npm run reference: writes docs/reference/ from the product's tables and schemas, and the lists of rules in the models' files.
import { importTypeScript } from './typescript.mjs';

const { writeReference } = await importTypeScript('scripts/reference/pages.ts');
for (const path of await writeReference()) console.log(path);
