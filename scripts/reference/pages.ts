import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { checkPage } from './check';
import { commandLinePage } from './command-line';
import { commandsPage } from './commands';
import { configurationPage } from './configuration';
import { filesPage } from './files';
import { limitsPage } from './limits';
import { logFormsPage } from './log-forms';
import { page } from './markdown';
import { embedPage, keysPage, urlsPage } from './page-options';
import { outdatedRuleHeaders } from './rule-headers';
import { rulesPage } from './rules';

export const FOLDER = 'docs/reference';

/** The text of every generated page, by the name of its file. */
export async function referencePages(): Promise<Readonly<Record<string, string>>> {
  const pages = {
    'cli.md': await commandLinePage(),
    'commands.md': commandsPage(),
    'configuration.md': configurationPage(),
    'files.md': filesPage(),
    'keys.md': keysPage(),
    'urls.md': urlsPage(),
    'embed.md': embedPage(),
    'limits.md': limitsPage(),
    'rules.md': rulesPage(),
    'log-forms.md': logFormsPage(),
    'check.md': checkPage(),
  };
  const links = Object.entries(pages).map(
    ([name, text]) => `- [${text.slice('# '.length, text.indexOf('\n'))}](${name})`,
  );
  return { 'README.md': page('Reference', [links.join('\n')]), ...pages };
}

/** Replaces the folder, updates the lists of rules in the models' files, and returns the paths that it wrote. */
export async function writeReference(): Promise<readonly string[]> {
  const pages = Object.entries(await referencePages());
  rmSync(FOLDER, { recursive: true, force: true });
  mkdirSync(FOLDER);
  for (const [name, text] of pages) writeFileSync(`${FOLDER}/${name}`, text);
  const sources = outdatedRuleHeaders();
  for (const [path, text] of sources) writeFileSync(path, text);
  return [...pages.map(([name]) => `${FOLDER}/${name}`), ...sources.map(([path]) => path)];
}
