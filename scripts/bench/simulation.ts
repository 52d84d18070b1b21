// Measures the simulator, and what `isrscope run` adds to it.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { median } from 'd3';
import { slowDiskFile } from '#bench/slow-disk';

const ENTRIES = {
  main: 'src/cli/main.ts',
  load: 'src/models/load.ts',
  'read-file': 'src/files/read-file.ts',
  sample: 'scripts/bench/simulation-sample.ts',
};

interface Options {
  readonly size: { readonly totalMs: number; readonly rounds: number; readonly repeats: number };
  readonly build: (entries: Record<string, string>, outDir: string) => Promise<void>;
}

interface Sample {
  /** The CPU time of the whole process, up to the end of its first run. */
  readonly processMs: number;
  /** That of the fastest further run, when V8 has compiled the model. */
  readonly fastestMs: number;
}

type Round = Record<'simulation' | 'text' | 'json', Sample>;

const FIGURES: Record<string, (round: Round) => number> = {
  'Simulation, compiled': ({ simulation }) => simulation.fastestMs,
  'Simulation, new process': ({ simulation }) => simulation.processMs,
  '`isrscope run`': ({ text }) => text.processMs,
  '`isrscope run --json`': ({ json }) => json.processMs,
};

/** The rows of a table of median CPU times. */
export async function simulationTable({ size, build }: Options): Promise<string[][]> {
  const work = mkdtempSync(join(tmpdir(), 'isrscope-simulation-'));
  try {
    const file = join(work, 'slow-disk.isrscope.json');
    writeFileSync(file, JSON.stringify(slowDiskFile(size.totalMs)));
    const folder = join(work, 'build');
    await build(ENTRIES, folder);
    const sample = (task: keyof Round) => sampleOf([folder, file, task, String(size.repeats)]);
    return tableOf(
      Array.from({ length: size.rounds }, () => ({
        simulation: sample('simulation'),
        text: sample('text'),
        json: sample('json'),
      })),
    );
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

function tableOf(rounds: readonly Round[]): string[][] {
  const simulationMs = median(rounds, ({ simulation }) => simulation.processMs) ?? NaN;
  return [
    ['Ten minutes with a slow disk', 'CPU time', 'Against the simulation'],
    ...Object.entries(FIGURES).map(([name, figure]) => {
      const ms = median(rounds, figure) ?? NaN;
      return [
        name,
        `${(ms / 1_000).toFixed(2)} s`,
        name.includes('isrscope') ? `${(ms / simulationMs).toFixed(2)}×` : '',
      ];
    }),
  ];
}
