// One sample of check.mjs, in a process of its own so that the peak memory is its own: BUNDLE_FOLDER [ROW]
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const [folder, row] = process.argv.slice(2);
const load = (name) => import(pathToFileURL(join(folder, `${name}.js`)).href);

function cpuMs() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

async function wholeTable() {
  const [{ searchTable }, { DEFAULT_SETTINGS }] = await Promise.all([
    load('jobs'),
    load('settings'),
  ]);
  const installation = { checkWorker: join(folder, 'check-worker.js') };
  const rows = await searchTable(DEFAULT_SETTINGS, { installation });
  const sum = (field) => rows.reduce((total, one) => total + one[field], 0);
  return {
    elapsedMs: performance.now(),
    cpuMs: cpuMs(),
    states: sum('states'),
    runs: sum('runsTried'),
    mb: (process.resourceUsage().maxRSS * 1_024) / 1e6,
  };
}

const sample =
  row === undefined ? await wholeTable() : (await load('baseline')).measureSpeedUp(row, cpuMs);
console.log(JSON.stringify(sample));
