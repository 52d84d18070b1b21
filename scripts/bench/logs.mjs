import { execFileSync } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildCommandLine } from '../package/build.mjs';
import { LOG_WORKLOADS } from './log-workloads.mjs';

const ROUNDS = 3;
const SAMPLE = fileURLToPath(new URL('log-sample.mjs', import.meta.url));

/** A Markdown table that compares reading a log with splitting it into lines, and with reading a tenth of it. */
export async function logsReport(megabytes, { roundsMax }) {
  const folder = mkdtempSync(join(tmpdir(), 'isrscope-logs-'));
  try {
    const out = join(folder, 'build');
    await buildCommandLine(
      {
        reader: 'src/tools/logs/read-streams.ts',
        packer: 'src/tools/logs/page/reading/pack-reading.ts',
      },
      out,
    );
    const bundles = [join(out, 'reader.js'), join(out, 'packer.js')];
    const rows = LOG_WORKLOADS.map((workload) =>
      measure(workload, megabytes, folder, bundles, Math.min(ROUNDS, roundsMax)),
    );
    const head = [
      `Log of ${megabytes} MB`,
      'Splitting',
      'Reading',
      'Against a tenth',
      'Peak memory',
    ];
    return [head, head.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |`).join('\n');
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function measure({ name, piece }, megabytes, folder, bundles, roundCount) {
  const [long, short] = ['long.log', 'short.log'].map((file) => join(folder, file));
  write(long, piece, megabytes * 1e6);
  write(short, piece, megabytes * 1e5);
  const kinds = [[long], [long, ...bundles], [short, ...bundles]];
  const rounds = Array.from({ length: roundCount }, () => kinds.map(sample));
  const [split, read, tenth] = kinds.map((_, kind) =>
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
