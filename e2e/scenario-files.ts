import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Scenario } from '../src/lessons/scenario';

const MODELS = fileURLToPath(new URL('../src/models/', import.meta.url));

/** Every scenario as it is in its file, in catalogue order; the page has them from its worker. */
export async function allScenarios(): Promise<readonly Scenario[]> {
  const files = readdirSync(MODELS, { recursive: true, encoding: 'utf8' })
    .filter((file) => /scenarios[\\/][\w-]+\.ts$/.test(file))
    .sort((one, other) => (basename(one) < basename(other) ? -1 : 1));
  const modules = await Promise.all(
    files.map(
      (file) => import(pathToFileURL(join(MODELS, file)).href) as Promise<{ scenario: Scenario }>,
    ),
  );
  return modules.map(({ scenario }) => scenario);
}
