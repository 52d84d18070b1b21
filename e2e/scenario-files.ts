import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Scenario } from '#lessons/scenario';

const CONTENT = fileURLToPath(new URL('../src/content/', import.meta.url));

/** Every scenario as it is in its file; the page has them from its worker. */
async function allScenarios(): Promise<readonly Scenario[]> {
  const files = readdirSync(CONTENT, { recursive: true, encoding: 'utf8' })
    .filter((file) =>
      /^(course[\\/][\w-]+[\\/]lesson|library[\\/]\w+[\\/]k?\d[\w-]+)\.ts$/.test(file),
    )
    .sort();
  const modules = await Promise.all(
    files.map(
      (file) => import(pathToFileURL(join(CONTENT, file)).href) as Promise<{ scenario: Scenario }>,
    ),
  );
  return modules.map(({ scenario }) => scenario);
}

export async function scenariosOfModel(modelId: string): Promise<readonly Scenario[]> {
  return (await allScenarios()).filter((scenario) => scenario.modelId === modelId);
}

/** The scenarios are dealt into parts, one test each, so that a long pass keeps all workers busy. */
export const PARTS = Array.from({ length: 16 }, (_, index) => index + 1);

/** Every sixteenth scenario. */
export async function scenariosOfPart(part: number): Promise<readonly Scenario[]> {
  const scenarios = (await allScenarios()).filter((_, index) => index % PARTS.length === part - 1);
  if (scenarios.length < 5) throw new Error(`Part ${part} has only ${scenarios.length} scenarios.`);
  return scenarios;
}
