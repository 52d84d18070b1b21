import { execFileSync } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildCommandLine } from '../package/build.mjs';
import { importTypeScript } from '../typescript.mjs';
import { LOG_WORKLOADS } from './log-workloads.mjs';

const ROUNDS = 3;
const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const SAMPLE = fileURLToPath(new URL('log-sample.mjs', import.meta.url));

/** A Markdown table that compares reading a log with splitting it into lines, with reading a tenth of it, and with a release. */
export async function logsReport(megabytes, { roundsMax }) {
  const folder = mkdtempSync(join(tmpdir(), 'isrscope-logs-'));
  try {
    const { pathIn, RELEASE, releaseIn } = await importTypeScript('scripts/bench/release.ts');
    const builds = [];
    for (const checkout of [ROOT, ...releaseIn(ROOT, join(folder, 'release'))]) {
      const out = join(folder, String(builds.length));
      await buildCommandLine(
        {
          reader: pathIn(checkout, 'src/tools/logs/read-streams.ts'),
          packer: pathIn(checkout, 'src/tools/logs/page/reading/pack-reading.ts'),
        },
        out,
      );
      builds.push([join(out, 'reader.js'), join(out, 'packer.js')]);
    }
    const rows = LOG_WORKLOADS.map((workload) =>
      measure(workload, megabytes, folder, builds, Math.min(ROUNDS, roundsMax)),
    );
    const head = [
      `Log of ${megabytes} MB`,
      'Splitting',
      'Reading',
      'Against a tenth',
      `Speed against ${RELEASE.name.toLowerCase()}`,
      'Peak memory',
    ];
    return [head, head.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |`).join('\n');
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function measure({ name, piece }, megabytes, folder, [bundles, released], roundCount) {
  const [long, short] = ['long.log', 'short.log'].map((file) => join(folder, file));
  write(long, piece, megabytes * 1e6);
  write(short, piece, megabytes * 1e5);
  const kinds = [[long], [long, ...bundles], [short, ...bundles]];
  if (released !== undefined) kinds.push([long, ...released]);
  const rounds = Array.from({ length: roundCount }, () => kinds.map(sample));
  const [split, read, tenth, release] = kinds.map((_, kind) =>
    median(rounds.map((round) => round[kind].ms)),
  );
  const peak = Math.max(...rounds.map((round) => round[1].mb));
  const ms = (value) => `${Math.round(value).toLocaleString('en')} ms`;
  const factor = (value) => `${value.toFixed(1)}×`;
  return [
    name,
    ms(split),
    `${factor(read / split)} (${ms(read)})`,
    factor(read / tenth),
    release === undefined ? '' : `${(release / read).toFixed(2)}×`,
    `${Math.round(peak)} MB`,
  ];
}

function write(path, piece, bytes) {
  const file = openSync(path, 'w');
  for (let written = 0, index = 0; written < bytes;) {
    let text = '';
    while (text.length < 50_000) text += piece(index++);
    written += writeSync(file, text);
  }
  closeSync(file);
}

function sample(args) {
  return JSON.parse(execFileSync(process.execPath, [SAMPLE, ...args], { encoding: 'utf8' }));
}

function median(values) {
  return values.toSorted((a, b) => a - b)[values.length >> 1];
}
