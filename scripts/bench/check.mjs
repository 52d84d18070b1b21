import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { median } from 'd3';
import { buildCommandLine, WORKER_ENTRIES } from '../package/build.mjs';

const SAMPLE = fileURLToPath(new URL('check-sample.mjs', import.meta.url));
const ENTRIES = {
  jobs: 'src/tools/check/cli/check-jobs.ts',
  settings: 'src/tools/check/settings.ts',
  baseline: 'src/tools/check/bench/check-baseline.ts',
  ...WORKER_ENTRIES,
};

/** Markdown tables of the default configuration check, and of its speed-up over replaying every schedule. */
export async function checkReport({ checkSettings, checkRows }) {
  const folder = mkdtempSync(join(tmpdir(), 'isrscope-check-'));
  const sample = (...args) => sampleOf(folder, checkSettings, ...args);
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

/** A Markdown table of the default check here and in other checkouts, which take turns. Figures are medians. */
export async function checkComparison({ checkSettings, checkRounds }, checkouts) {
  const parent = mkdtempSync(join(tmpdir(), 'isrscope-check-'));
  const entriesIn = (checkout) =>
    Object.fromEntries(
      Object.entries(ENTRIES).map(([name, file]) => [name, resolve(checkout, file)]),
    );
  const builds = [
    { name: 'This build', entries: ENTRIES },
    ...checkouts.map((name) => ({ name, entries: entriesIn(name) })),
  ].map((build, index) => ({ ...build, folder: join(parent, String(index)), samples: [] }));
  try {
    for (const { entries, folder } of builds) await buildCommandLine(entries, folder);
    for (let round = 0; round < checkRounds; round += 1) {
      for (const { folder, samples } of builds) samples.push(sampleOf(folder, checkSettings));
    }
  } finally {
    rmSync(parent, { recursive: true, force: true });
  }
  const [own] = builds;
  const figure = ({ samples }, field) => median(samples, (sample) => sample[field]);
  const time = (build, field) =>
    `${seconds(figure(build, field))}, ${(figure(build, field) / figure(own, field)).toFixed(2)}×`;
  return table([
    [
      'Default table',
      'Elapsed',
      'CPU time',
      'Runs',
      'States',
      'Peak memory',
      'Verdicts and bounds',
    ],
    ...builds.map((build) => [
      build.name,
      time(build, 'elapsedMs'),
      time(build, 'cpuMs'),
      number(figure(build, 'runs')),
      number(figure(build, 'states')),
      `${number(figure(build, 'mb'))} MB`,
      isDeepStrictEqual(build.samples[0].verdicts, own.samples[0].verdicts)
        ? 'Same'
        : '**Different**',
    ]),
  ]);
}

function sampleOf(folder, settings, ...args) {
  return JSON.parse(
    execFileSync(process.execPath, [SAMPLE, folder, JSON.stringify(settings), ...args], {
      encoding: 'utf8',
    }),
  );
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
