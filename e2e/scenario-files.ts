import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { compile } from '#content/compiler/compile';
import type { Scenario } from '#documents/lessons/scenario';

const CONTENT = fileURLToPath(new URL('../src/content/', import.meta.url));

/** Every scenario as it is in its document; the page has them from its worker. */
function allScenarios(): readonly Scenario[] {
  return readdirSync(CONTENT, { recursive: true, encoding: 'utf8' })
    .filter((file) => /^(course|scenarios[\\/]\w+)[\\/][\w-]+\.md$/.test(file))
    .sort()
    .map(
      (file) =>
        compile(join(CONTENT, file), 'lesson', (path) => readFileSync(path, 'utf8')) as Scenario,
    );
}

/** The scenarios are dealt into parts, one test each, so that a long pass keeps all workers busy. */
export const PARTS = Array.from({ length: 16 }, (_, index) => index + 1);

/** Every sixteenth scenario. */
export function scenariosOfPart(part: number): readonly Scenario[] {
  const scenarios = allScenarios().filter((_, index) => index % PARTS.length === part - 1);
  if (scenarios.length < 5) throw new Error(`Part ${part} has only ${scenarios.length} scenarios.`);
  return scenarios;
}
