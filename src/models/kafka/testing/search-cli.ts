import { parseArgs } from 'node:util';
import { search } from './search';
import { shrink } from './shrink';
import { VIOLATIONS } from './violations';

const OPTIONS = {
  first: { type: 'string', default: '1' },
  seeds: { type: 'string', default: '10' },
  walks: { type: 'string', default: '10000' },
} as const;

/**
 * `npm run walks -- [SWITCH ...] [--first SEED] [--seeds COUNT] [--walks MOST]`: for each switch (by default all) and
 * seed one line of JSON, with the walks that it took and the shrunk run. Answers the exit code: 1 when no seed found
 * anything for a switch. Throws for a switch or an option that there is not.
 */
export function main(args: readonly string[], print: (line: string) => void): number {
  const { values, positionals } = parseArgs({
    args: [...args],
    options: OPTIONS,
    allowPositionals: true,
  });
  const all = VIOLATIONS.map(({ switched }) => switched);
  const missing = new Set(positionals.length > 0 ? positionals : all);
  for (const switched of [...missing]) {
    const target = VIOLATIONS.find((violation) => violation.switched === switched);
    if (target === undefined) throw new Error(`${switched} is none of ${all.join(', ')}`);
    for (let index = 0; index < Number(values.seeds); index += 1) {
      const seed = Number(values.first) + index;
      const find = search(target, { seed, skip: 0, walksMax: Number(values.walks) });
      if (find !== null) missing.delete(switched);
      const run = find && shrink(target, find);
      const line = {
        switched,
        seed,
        walks: find?.walks ?? null,
        length: run?.commands.length,
        ...run,
      };
      print(JSON.stringify(line));
    }
  }
  return missing.size === 0 ? 0 : 1;
}
