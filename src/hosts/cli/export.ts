import { accessSync, constants, statSync } from 'node:fs';
import { mkdtemp, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, extname, join } from 'node:path';
import { DECK_SLIDES_MAX } from '#base/limits';
import { exportFormats, type ExportOption, type Maker } from '#documents/files/export-formats';
import { fitsSingleFile, withSubject } from '#documents/files/single-file';
import { LANGUAGE_CODES, languageOfTag, type Language } from '#base/i18n/languages';
import { singleFilePath } from '#base/input/single-file-path';
import { exportSubjectOf, talkIds } from './export-subject';
import { partialBeside } from './own-files';
import { resolveNames } from './record';
import {
  CliError,
  codeOf,
  EXIT,
  parseOptions,
  UsageError,
  type Context,
  type DeckRequest,
  type Subcommand,
} from './subcommand';

interface Request {
  /** What is exported, as the command line names it. */
  readonly name: string;
  readonly extension: string;
  readonly lang: Language;
  readonly theme: 'light' | 'dark';
  readonly withNotes: boolean;
  readonly hasClips: boolean;
  readonly length: string | undefined;
}

/** Each returns the file's content, and throws CliError. */
const MAKERS: Partial<
  Record<Maker, (request: Request, context: Context) => Promise<string | Uint8Array>>
> = {
  async page({ name, lang, withNotes }, context) {
    const subject = await exportSubjectOf(name, context);
    if (!fitsSingleFile(subject))
      throw new CliError('This run is too large for an HTML file.', EXIT.failed);
    const path = join(await context.installation.singleFileFolder(), singleFilePath(lang));
    return await withSubject(await readFile(path, 'utf8'), subject, { withNotes });
  },

  async deck({ name, extension, lang, theme, hasClips }, context) {
    const subject = await exportSubjectOf(name, context, DECK_SLIDES_MAX);
    const recorder = await context.installation.loadRecorder();
    const format = extension as DeckRequest['format'];
    const { content, warnings } = await recorder
      .exportDeck({ subject, format, lang, theme, hasClips })
      .catch((error: unknown) => {
        throw new CliError((error as Error).message, EXIT.failed);
      });
    for (const warning of warnings) context.warn(`isrscope: ${warning}`);
    return content;
  },

  async video({ name, extension, lang, theme, length }, context) {
    const names = await resolveNames([name], context);
    const recorder = await context.installation.loadRecorder();
    const out = await mkdtemp(join(tmpdir(), 'isrscope-export-'));
    const gif = extension === 'gif' && { size: '640x360', fps: '10' };
    const options = { format: extension, out, lang, theme, ...gif, ...(length && { length }) };
    const args = Object.entries(options).map(([option, value]) => `--${option}=${value}`);
    try {
      const code = await recorder.record(args, () => Promise.resolve(names));
      const file = (await readdir(out)).find((each) => each.endsWith(`.${extension}`));
      if (file === undefined) throw new CliError('No video was written.', code || EXIT.failed);
      return await readFile(join(out, file));
    } finally {
      await rm(out, { recursive: true, force: true });
    }
  },
};

const FORMATS = exportFormats.filter(({ madeAs }) => madeAs in MAKERS);
const FLAGS = {
  notes: 'notes',
  dark: 'dark',
  clips: 'no-clips',
  length: 'length',
} as const satisfies Record<ExportOption, string>;

/** The extensions of the formats that pass a test, as in “.pptx or .pdf”. */
function extensionsOf(test: (format: (typeof FORMATS)[number]) => boolean, separator = ' or ') {
  const extensions = FORMATS.filter(test).flatMap((format) => format.extensions);
  return extensions.map((each) => `.${each}`).join(separator);
}

const extensionsWith = (option: string) =>
  extensionsOf(({ options }) => options.some((each) => each === option));

export const subcommand: Subcommand = {
  help: () => `Saves a talk, a lesson, a run or a comparison as one file.

  TALK         A ready-made talk: ${talkIds()}
  SCENARIO     A scenario's id. isrscope run --list prints them
  COMPARISON   The end of its URL, such as kips/lost-record
  FILE, LINK   A playlist, lesson or run file, a link that carries one, or - for the standard input
  --out NAME   The file to write. Its extension chooses the format:
${FORMATS.map((format) => `               ${extensionsOf((each) => each === format, ' ').padEnd(17)}${format.help ?? ''}`).join('\n')}
  --lang CODE  ${LANGUAGE_CODES.join(' or ')} (en)
  --notes      Put your speaker notes into an HTML file. A .pptx always has them, and a .pdf never
  --dark       The dark theme, for ${extensionsWith('dark')}
  --no-clips   A .pptx with only the pictures at rest, which is several times faster
  --length N   A video's target length in seconds. No caption gets less time than it takes to read

All but .html need Playwright, and Chrome, Edge or Chromium. A slide that links to a route, such as #/drills, keeps its
link only if SITE_URL names a hosted copy.

Exits with 1 if the file cannot be made or written, or if the input is Markdown with a failed expectation, and with 2 if the input
cannot be read.`,

  async run(args, context) {
    const { values, positionals } = parseOptions(args, {
      out: { type: 'string' },
      lang: { type: 'string', default: 'en' },
      notes: { type: 'boolean' },
      dark: { type: 'boolean' },
      'no-clips': { type: 'boolean' },
      length: { type: 'string' },
    });
    const { out, lang } = values;
    const [name] = positionals;
    if (name === undefined || positionals.length > 1)
      throw new UsageError('Name one talk, scenario, comparison, file or link.');
    if (out === undefined) throw new UsageError('Name the file to write with --out.');
    const extension = extname(out).slice(1).toLowerCase();
    const format = FORMATS.find(({ extensions }) => extensions.includes(extension));
    const make = format && MAKERS[format.madeAs];
    if (format === undefined || make === undefined)
      throw new UsageError(`--out is “${out}”, but must end with ${extensionsOf(() => true)}.`);
    const language = languageOfTag(lang);
    if (language === null)
      throw new UsageError(`--lang is “${lang}”, but must be ${LANGUAGE_CODES.join(' or ')}.`);
    // A PowerPoint file has its notes anyway.
    const allowed = [...format.options, ...(format.name === 'pptx' ? ['notes'] : [])];
    for (const [option, flag] of Object.entries(FLAGS))
      if (values[flag] !== undefined && !allowed.includes(option))
        throw new UsageError(
          `--${flag} does not apply to .${extension}, only to ${extensionsWith(option)}.`,
        );
    const { length } = values;
    if (length !== undefined && !(Number(length) >= 1))
      throw new UsageError(`--length is “${length}”, but must be a number of seconds, such as 90.`);
    if (isSameFile(name, out))
      throw new UsageError(`--out is the input “${name}”. Choose another name.`);
    const theme = values.dark ? 'dark' : 'light';
    const choices = {
      theme,
      withNotes: values.notes === true,
      hasClips: !values['no-clips'],
      length,
    } as const;
    await write(out, () => make({ name, extension, lang: language, ...choices }, context));
    await context.print(`Wrote ${out} (${(statSync(out).size / 1e6).toFixed(1)} MB)`);
    return EXIT.ok;
  },
};

/** Also recognizes a link to the file, and another spelling of its path. */
function isSameFile(one: string, other: string): boolean {
  try {
    const [first, second] = [statSync(one, { bigint: true }), statSync(other, { bigint: true })];
    return first.dev === second.dev && first.ino === second.ino;
  } catch {
    return false;
  }
}

/** The file appears complete or not at all. Its path is checked first, because `make` can take long. */
async function write(path: string, make: () => Promise<string | Uint8Array>): Promise<void> {
  const failure = (error: unknown): CliError => {
    const reason =
      codeOf(error) === 'ENOENT' ? 'its folder does not exist' : (error as Error).message;
    return new CliError(`Cannot write ${path}: ${reason}.`, EXIT.failed);
  };
  try {
    accessSync(`${dirname(path)}/`, constants.W_OK);
    if (statSync(path, { throwIfNoEntry: false })?.isDirectory()) throw new Error('it is a folder');
  } catch (error) {
    throw failure(error);
  }
  const content = await make();
  const partial = partialBeside(path);
  try {
    await writeFile(partial, content);
    await rename(partial, path);
  } catch (error) {
    await rm(partial, { force: true });
    throw failure(error);
  }
}
