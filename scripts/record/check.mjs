// Compares the stage with the reference screenshots that e2e/pictures/references.json lists.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { PNG } from 'pngjs';
import { compareImages } from './compare-images.ts';
import { checkReplaceable } from '../../src/hosts/cli/own-files.ts';
import { openStage } from '../../src/hosts/recorder/stage.ts';
import { scenariosOf } from '../../src/hosts/recorder/record.ts';

const LIST = 'references.json';
const DEFAULT_FOLDER = 'e2e/pictures';
const REPORTS = 'reports/pictures';
/** The size of the stage in a laptop's window. */
const SIZE = { width: 1366, height: 520 };

/** Checks the references of the scenarios that the options name, or retakes them. Returns one line per problem. */
export async function checkScreenshots(site, options, signal) {
  const folder = resolve(site.root, options.pictures);
  // A folder that has no list of its own starts with the repository's.
  const listFile = resolve(
    site.root,
    existsSync(`${folder}/${LIST}`) ? folder : DEFAULT_FOLDER,
    LIST,
  );
  const listed = JSON.parse(readFileSync(listFile, 'utf8'));
  const stage = await openStage(site, { ...SIZE, theme: 'light', lang: 'en' });
  try {
    const ids = scenariosOf(await stage.scenarios(), options);
    const unlisted = ids.filter(
      (id) => options.scenarios.includes(id) && !listed.some(({ scenario }) => scenario === id),
    );
    if (options.update) {
      // Only the folder's own list says that a picture there is a reference.
      const foreign = listFile === resolve(folder, LIST) ? [] : listed.map(({ name }) => name);
      checkReplaceable(
        folder,
        [...foreign, ...unlisted].map((name) => `${name}.png`),
      );
      for (const id of unlisted) listed.push(await newReference(stage, id));
    }
    // Without a filter, a reference whose scenario no longer exists must fail instead of being skipped.
    const isFiltered = options.scenarios.length > 0 || options.model !== null;
    const references = listed.filter(({ scenario }) => !isFiltered || ids.includes(scenario));
    const screenshots = [];
    for (const reference of references) {
      signal.throwIfAborted();
      screenshots.push({ name: reference.name, png: await screenshotOf(stage, reference) });
    }
    if (options.update) {
      mkdirSync(folder, { recursive: true });
      for (const { name, png } of screenshots)
        writeFileSync(`${folder}/${name}.png`, encode(decode(png)));
      writeFileSync(`${folder}/${LIST}`, `${JSON.stringify(listed, null, 2)}\n`);
      console.log(`Screenshots written to ${options.pictures}: ${screenshots.length}`);
      return [];
    }
    const differences = compareAll(screenshots, folder, resolve(site.root, REPORTS));
    console.log(`Screenshots compared: ${screenshots.length}, different: ${differences.length}`);
    return [
      ...unlisted.map(
        (id) => `${id} has no reference screenshot. Add one with --check --update ${id}`,
      ),
      ...differences,
    ];
  } finally {
    await stage.close();
  }
}

/** A scenario's first reference shows the answer to its first question, or else its last step. */
async function newReference(stage, id) {
  const { parts } = await stage.open(id);
  const { frame } = parts.find(({ words }) => words.letter) ?? parts.at(-1);
  return { name: id, scenario: id, position: frame };
}

async function screenshotOf(stage, { name, scenario, position, theme = 'light' }) {
  try {
    await stage.page.emulateMedia({ colorScheme: theme });
    await stage.open(scenario);
    return await stage.stageOnly({ position });
  } catch (error) {
    throw new Error(`${name} (${scenario}, position ${position}): ${error.message}`, {
      cause: error,
    });
  }
}

function compareAll(screenshots, folder, reports) {
  let own;
  return screenshots.flatMap(({ name, png }) => {
    const file = `${folder}/${name}.png`;
    if (!existsSync(file)) return [`${name}: ${file} is missing`];
    const [reference, actual] = [decode(readFileSync(file)), decode(png)];
    if (reference.data.equals(actual.data)) return [];
    const { matches, count, image } = compareImages(reference, actual);
    if (matches) return [];
    const data = Buffer.concat([reference.data, actual.data, image.data]);
    mkdirSync(reports, { recursive: true });
    own ??= mkdtempSync(`${reports}/check-`);
    writeFileSync(
      `${own}/${name}.png`,
      encode({ width: image.width, height: image.height * 3, data }),
    );
    return [`${name}: ${count} pixels differ, see ${REPORTS}/${basename(own)}/${name}.png`];
  });
}

function decode(png) {
  return PNG.sync.read(png);
}

/** RGB without filters, which is the smallest form for flat colours. */
function encode({ width, height, data }) {
  return PNG.sync.write(
    { width, height, data },
    { colorType: 2, filterType: 0, deflateStrategy: 0 },
  );
}
