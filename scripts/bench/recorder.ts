/** `--recorder`: the cost of a second of video against other checkouts, and the memory of the course against one lesson. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

/** CPU time and memory are those of Node, the browser and the speech program together, and null without /proc. */
interface Sample {
  readonly videoSeconds: number;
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

/** The head and the rows. With other checkouts it compares the cost, and otherwise the memory. */
export function recorderTable({ root, pageDir, against, isTiny }: Task): string[][] {
  const sample = (args: readonly string[], checkout?: string): Sample => {
    console.error(`Recording ${args.join(' ')} in ${checkout ?? 'this checkout'}`);
    const out = mkdtempSync(join(tmpdir(), 'isrscope-bench-'));
    const site =
      checkout === undefined ? [root, pageDir] : [resolve(checkout), resolve(checkout, 'dist')];
    const size = isTiny ? ['--size', '320x180', '--fps', '1'] : [];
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
  if (against.length === 0) {
    const megabytes = ({ memoryBytes }: Sample): number => (memoryBytes ?? NaN) / 1e6;
    return tableOf('Peak memory, MB', [
      ['One lesson with a voice', megabytes(sample([LESSON, ...VOICE]))],
      ['The joined course with a voice', megabytes(sample(['--course', '--join', ...VOICE]))],
    ]);
  }
  const cost = ({ cpuSeconds, videoSeconds }: Sample): number =>
    ((cpuSeconds ?? NaN) * 1_000) / videoSeconds;
  return tableOf('CPU ms per second of video', [
    ...against.map((checkout) => [checkout, cost(sample([LESSON], checkout))] as const),
    ['This checkout', cost(sample([LESSON]))],
    ['This checkout with a voice', cost(sample([LESSON, ...VOICE]))],
  ]);
}

function tableOf(figure: string, rows: readonly (readonly [string, number])[]): string[][] {
  const first = rows[0]?.[1] ?? NaN;
  return [
    ['Recording', figure, 'Ratio'],
    ...rows.map(([name, value]) =>
      Number.isNaN(value)
        ? [name, 'needs Linux', '']
        : [name, value.toFixed(0), `${(value / first).toFixed(2)}x`],
    ),
  ];
}
