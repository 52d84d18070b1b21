import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildCommandLine, WORKER_ENTRIES } from '../package/build.mjs';

const SAMPLE = fileURLToPath(new URL('check-sample.mjs', import.meta.url));
const ENTRIES = {
  jobs: 'src/cli/check-jobs.ts',
  settings: 'src/check/settings.ts',
  baseline: 'src/bench/check-baseline.ts',
  ...WORKER_ENTRIES,
};

/** Markdown tables of the default configuration check, and of its speed-up over replaying every schedule. */
export async function checkReport({ checkSettings, checkRows }) {
  const folder = mkdtempSync(join(tmpdir(), 'isrscope-check-'));
  const sample = (...args) =>
    JSON.parse(
      execFileSync(process.execPath, [SAMPLE, folder, JSON.stringify(checkSettings), ...args], {
        encoding: 'utf8',
      }),
    );
  try {
    await buildCommandLine(ENTRIES, folder);
    const { elapsedMs, cpuMs, states, runs, mb } = sample();
    const whole = table([
      [
        'Default table',
        'Elapsed',
        'CPU time',
        'Runs',
        'States',
        'States per CPU second',
        'Peak memory',
      ],
      [
        '`isrscope check`',
        seconds(elapsedMs),
        seconds(cpuMs),
        number(runs),
        number(states),
        number((states / cpuMs) * 1_000),
        `${number(mb)} MB`,
      ],
    ]);
    const speedUps = table([
      ['Row', 'Schedules', 'Replaying each', 'Search', 'Speed-up'],
      ...checkRows.map((id) => {
        const { schedules, replayMs, searchMs } = sample(id);
        const times = [replayMs, searchMs].map((ms) => `${number(ms)} ms`);
        return [`\`${id}\``, number(schedules), ...times, `${number(replayMs / searchMs)}×`];
      }),
    ]);
    return `${whole}\n\n${speedUps}`;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function table([head, ...rows]) {
  return [head, head.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |`).join('\n');
}

function number(value) {
  return Math.round(value).toLocaleString('en');
}

function seconds(ms) {
  return `${(ms / 1_000).toFixed(1)} s`;
}
