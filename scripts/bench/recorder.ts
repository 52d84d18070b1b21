/** `--recorder`: what a moving second of video costs, and whether memory grows with the length. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

/** CPU time and memory are those of Node, the browser and the speech program together, and null without /proc. */
interface Sample {
  readonly videoSeconds: number;
  /** Frames that differ from the one before; 0 if the checkout does not report them. */
  readonly framesDrawn: number;
  readonly cpuSeconds: number | null;
  readonly memoryBytes: number | null;
}

interface Task {
  readonly root: string;
  readonly pageDir: string;
  /** Checkouts whose page is built in `dist`. */
  readonly against: readonly string[];
  readonly isTiny: boolean;
}

const LESSON = 'leader-failover';
const VOICE = ['--voice', 'espeak-ng --stdin -w {out}'];

/** The head and the rows. Other checkouts take the place of the longer recordings. */
export function recorderTable({ root, pageDir, against, isTiny }: Task): string[][] {
  const fps = isTiny ? 1 : 30;
  const sample = (args: readonly string[], checkout?: string): Sample => {
    console.error(`Recording ${args.join(' ')} in ${checkout ?? 'this checkout'}`);
    const out = mkdtempSync(join(tmpdir(), 'isrscope-bench-'));
    const site =
      checkout === undefined ? [root, pageDir] : [resolve(checkout), resolve(checkout, 'dist')];
    const size = ['--size', isTiny ? '320x180' : '1280x720', '--fps', String(fps)];
    try {
      const program = [
        join(root, 'scripts/bench/recorder-sample.mjs'),
        ...site,
        ...args,
        ...size,
        '--out',
        out,
      ];
      const output = execFileSync(process.execPath, program, { encoding: 'utf8' });
      return JSON.parse(output.trimEnd().split('\n').at(-1) ?? '') as Sample;
    } finally {
      rmSync(out, { recursive: true, force: true });
    }
  };
  const row = (name: string, args: readonly string[], checkout?: string): string[] => {
    const { videoSeconds, framesDrawn, cpuSeconds, memoryBytes } = sample(args, checkout);
    const [moving, cpuMs] = [framesDrawn / fps || NaN, (cpuSeconds ?? NaN) * 1_000];
    const megabytes = (memoryBytes ?? NaN) / 1e6;
    const figures = [videoSeconds, moving, cpuMs / videoSeconds, cpuMs / moving, megabytes];
    return [name, ...figures.map((value) => (Number.isNaN(value) ? 'unknown' : value.toFixed(0)))];
  };
  return [
    [
      'Recording',
      'Video, s',
      'Moving, s',
      'CPU ms per second',
      'CPU ms per moving second',
      'Peak memory, MB',
    ],
    row('One lesson', [LESSON]),
    ...(against.length > 0
      ? against.map((checkout) => row(`One lesson in ${checkout}`, [LESSON], checkout))
      : isTiny
        ? []
        : [
            row('One lesson at a third of the pace', [LESSON, '--pace', '0.33']),
            row('One lesson with a voice', [LESSON, ...VOICE]),
          ]),
  ];
}
