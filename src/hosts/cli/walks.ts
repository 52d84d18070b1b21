import { parseArgs } from 'node:util';
import { search, type Target } from '#sim/models/kafka/testing/search';
import { shrink } from '#sim/models/kafka/testing/shrink';
import { VIOLATIONS } from '#sim/models/kafka/testing/violations';
import { wholeOption } from '#testing/whole-option';

const OPTIONS = {
  first: { type: 'string', default: '1' },
  seeds: { type: 'string', default: '10' },
  walks: { type: 'string', default: '10000' },
  partitions: { type: 'boolean', default: false },
} as const;

const USAGE =
  'npm run walks -- [SWITCH ...] [--first SEED] [--seeds COUNT] [--walks MOST] [--partitions]';

/** What the arguments ask for. */
interface Plan {
  readonly targets: readonly Target[];
  readonly first: number;
  readonly seeds: number;
  readonly walksMax: number;
  readonly hasTopics: boolean;
}

/**
 * Logs for each switch (by default all) and seed one line of JSON, with the walks that it took and the shrunk run.
 * Answers the exit code: 1 when no seed found anything for a switch; 2, before any walk, for a wrong argument.
 */
export async function main(
  args: readonly string[],
  out: Pick<Console, 'log' | 'error'>,
): Promise<number> {
  let plan: Plan;
  try {
    plan = planOf(args);
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    out.error(`${error.message}\nUsage: ${USAGE}`);
    return 2;
  }
  const { targets, first, seeds, walksMax, hasTopics } = plan;
  const missing = new Set(targets);
  for (const target of targets) {
    for (let seed = first; seed < first + seeds; seed += 1) {
      const find = await search(target, { seed, skip: 0, walksMax, hasTopics });
      if (find !== null) missing.delete(target);
      const run = find && shrink(target, find);
      const searched = { switched: target.switched, seed, walks: find?.walks ?? null };
      out.log(JSON.stringify({ ...searched, length: run?.commands.length, ...run }));
    }
  }
  for (const { switched, invariant } of missing)
    out.error(`${switched}: no walk broke ${invariant}`);
  return missing.size === 0 ? 0 : 1;
}

function planOf(args: readonly string[]): Plan {
  const { values, positionals } = parseArgs({
    args: [...args],
    options: OPTIONS,
    allowPositionals: true,
  });
  return {
    targets: positionals.length === 0 ? VIOLATIONS : [...new Set(positionals)].map(targetOf),
    first: wholeOption('--first', values.first),
    seeds: wholeOption('--seeds', values.seeds, 1),
    walksMax: wholeOption('--walks', values.walks, 1),
    hasTopics: values.partitions,
  };
}

function targetOf(name: string): Target {
  const target = VIOLATIONS.find(({ switched }) => switched === name);
  if (target !== undefined) return target;
  throw new Error(`${name} is none of ${VIOLATIONS.map(({ switched }) => switched).join(', ')}`);
}
