// Compares the simulator and `isrscope run` with those of a release.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { median } from 'd3';
import { slowDiskFile } from '../../src/bench/slow-disk';
import { RELEASE, releaseIn } from './release';

/** The same files in every checkout. */
const ENTRIES = {
  main: 'src/cli/main.ts',
  load: 'src/models/load.ts',
  'read-file': 'src/files/read-file.ts',
};

interface Options {
  readonly root: string;
  readonly size: { readonly totalMs: number; readonly rounds: number; readonly repeats: number };
  readonly build: (entries: Record<string, string>, outDir: string) => Promise<void>;
}

interface Sample {
  /** The CPU time of the whole process, up to the end of its first run. */
  readonly processMs: number;
  /** That of the fastest further run, when V8 has compiled the model. */
  readonly fastestMs: number;
  readonly hashes: unknown;
}

type Round = Record<'simulation' | 'text' | 'json', Sample>;

const FIGURES: Record<string, (round: Round) => number> = {
  'Simulation, compiled': ({ simulation }) => simulation.fastestMs,
  'Simulation, new process': ({ simulation }) => simulation.processMs,
  '`isrscope run`': ({ text }) => text.processMs,
  '`isrscope run --json`': ({ json }) => json.processMs,
};

/** The rows of a table of median CPU times. The builds take turns. */
export async function simulationTable({ root, size, build }: Options): Promise<string[][]> {
  const work = mkdtempSync(join(tmpdir(), 'isrscope-simulation-'));
  try {
    const file = join(work, 'slow-disk.isrscope.json');
    writeFileSync(file, JSON.stringify(slowDiskFile(size.totalMs)));
    const builds = [root, ...releaseIn(root, join(work, 'release'))].map((checkout, index) => ({
      checkout,
      folder: join(work, String(index)),
      rounds: [] as Round[],
    }));
    for (const { checkout, folder } of builds) {
      const entries = Object.entries(ENTRIES).map(
        ([name, path]) => [name, join(checkout, path)] as const,
      );
      await build(
        { ...Object.fromEntries(entries), sample: 'scripts/bench/simulation-sample.ts' },
        folder,
      );
    }
    for (let round = 0; round < size.rounds; round += 1) {
      for (const { folder, rounds } of builds) {
        const sample = (task: keyof Round) => sampleOf([folder, file, task, String(size.repeats)]);
        rounds.push({
          simulation: sample('simulation'),
          text: sample('text'),
          json: sample('json'),
        });
      }
    }
    return tableOf(builds[0]?.rounds ?? [], builds[1]?.rounds ?? []);
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

function sampleOf(args: readonly [folder: string, ...rest: string[]]): Sample {
  const { status, stderr } = spawnSync(process.execPath, [join(args[0], 'sample.js'), ...args], {
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  if (status !== 0) throw new Error(stderr);
  // Progress and Node's warnings go to the same stream.
  return JSON.parse(/^\{.*/m.exec(stderr)?.[0] ?? '') as Sample;
}

function tableOf(own: readonly Round[], released: readonly Round[]): string[][] {
  const seconds = (ms?: number) => (ms === undefined ? '' : `${(ms / 1_000).toFixed(2)} s`);
  const factor = (ms = NaN, of?: number) => (of === undefined ? '' : `${(ms / of).toFixed(2)}×`);
  const simulationMs = median(own, ({ simulation }) => simulation.processMs);
  const hashesIn = (rounds: readonly Round[]) => rounds.map(({ simulation }) => simulation.hashes);
  const hashes = isDeepStrictEqual(hashesIn(own), hashesIn(released)) ? 'Same' : '**Different**';
  return [
    [
      'Ten minutes with a slow disk',
      'This build',
      RELEASE.name,
      'Against it',
      'Against the simulation',
    ],
    ...Object.entries(FIGURES).map(([name, figure]) => {
      const [ms, releasedMs] = [median(own, figure), median(released, figure)];
      const againstSimulation = name.includes('isrscope') ? factor(ms, simulationMs) : '';
      return [name, seconds(ms), seconds(releasedMs), factor(ms, releasedMs), againstSimulation];
    }),
    ['Run hashes', '', '', released.length === 0 ? '' : hashes, ''],
  ];
}
