// Finds the files of a build that a lesson needs for its first frame, on a first visit in English.
//
// Fonts are not among them: they use `font-display: swap`, and the stage does not measure text in the browser.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

/** An alarm in kB of gzip, not a target: it catches a large module that reached the first frame by mistake. */
export const ALARM_KB = 500;

const STATIC_IMPORT = /(?:\bfrom|\bimport)\s*(["'`])\.\/([^"'`]+\.js)\1/g;
const SCENARIO_CHUNK = /^(\w+)-(?:\w+-)?scenarios-/;

/** The total size of some files after gzip, in kB. */
export function gzipKb(paths) {
  const sizes = paths.map((path) => gzipSync(readFileSync(path), { level: 9 }).length);
  return sizes.reduce((sum, size) => sum + size, 0) / 1000;
}

/**
 * The first frame of the lessons in each chunk of scenarios, the largest first. Chunks are found by the names that
 * vite.config.ts gives them, and a missing one throws.
 */
export function firstFrames(dist) {
  const assets = join(dist, 'assets');
  const files = readdirSync(assets);
  const named = (prefix) => {
    const found = files.filter(
      (file) => file.toLowerCase().startsWith(prefix) && file.endsWith('.js'),
    );
    if (found.length === 0) throw new Error(`${assets} has no ${prefix}*.js`);
    return found;
  };
  const html = readFileSync(join(dist, 'index.html'), 'utf8');
  const page = files.filter((file) => html.includes(file));
  const chapters = files.filter((file) => SCENARIO_CHUNK.test(file));
  if (chapters.length === 0) throw new Error(`${assets} has no chunk of scenarios`);

  // Other workers have chunks of the same names.
  const simulator = named('simulator.worker-');
  const simulatorCode = simulator.map((file) => readFileSync(join(assets, file), 'utf8')).join('');
  const modelChunks = (model) => {
    const found = named(`${model}-model-`).filter((file) => simulatorCode.includes(file));
    if (found.length === 0) throw new Error(`The simulator loads no ${model}-model-*.js`);
    return found;
  };

  return chapters
    .map((chapter) => {
      const [, model] = SCENARIO_CHUNK.exec(chapter);
      const needed = withImports(assets, [...page, ...simulator, ...modelChunks(model), chapter]);
      const names = new Set(needed.map(withoutHash));
      const styles = files.filter((file) => file.endsWith('.css') && names.has(withoutHash(file)));
      const paths = [
        join(dist, 'index.html'),
        join(dist, 'check-browser.js'),
        ...[...new Set([...needed, ...styles])].map((file) => join(assets, file)),
      ];
      return { name: withoutHash(chapter), paths, kb: gzipKb(paths) };
    })
    .sort((a, b) => b.kb - a.kb);
}

/** Some files with everything that they import statically, directly or not. */
function withImports(folder, files) {
  const found = new Set(files);
  for (const file of found) {
    const code = readFileSync(join(folder, file), 'utf8');
    for (const [, , imported] of code.matchAll(STATIC_IMPORT)) found.add(imported);
  }
  return [...found];
}

function withoutHash(file) {
  return file.replace(/-[\w-]{8}\.\w+$/, '');
}
