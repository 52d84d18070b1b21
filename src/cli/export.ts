import { accessSync, constants, statSync } from 'node:fs';
import { readFile, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, extname, join } from 'node:path';
import type { Sending } from '#files/outgoing';
import { fitsSingleFile, withSubject } from '#files/single-file';
import { LANGUAGE_CODES, languageOfTag } from '#i18n/languages';
import { singleFilePath } from '#input/single-file-path';
import { exportSubjectOf, talkIds } from './export-subject';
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

interface Format {
  readonly summary: string;
  /** The file's content. Throws CliError. */
  make(
    request: Omit<DeckRequest, 'format'>,
    sending: Sending,
    context: Context,
  ): Promise<string | Uint8Array>;
}

/** The formats, by the extension of `--out`. */
const FORMATS: Readonly<Record<string, Format>> = {
  '.html': {
    summary:
      'The simulator in one file, which needs no network. It has no side tools, and so no drill',
    async make({ subject, lang }, sending, { installation }) {
      if (!fitsSingleFile(subject))
        throw new CliError('This run is too large for an HTML file.', EXIT.failed);
      const path = join(await installation.singleFileFolder(), singleFilePath(lang));
      return await withSubject(await readFile(path, 'utf8'), subject, sending);
    },
  },
  '.pptx': deckFormat('pptx', 'A slide for each press, with editable text, notes and a clip'),
  '.pdf': deckFormat('pdf', 'A 16:9 page for each press'),
};
const EXTENSIONS = Object.keys(FORMATS).join(' or ');

function deckFormat(format: DeckRequest['format'], summary: string): Format {
  return {
    summary,
    async make(request, _sending, context) {
      const recorder = await context.installation.loadRecorder();
      const { content, warnings } = await recorder
        .exportDeck({ ...request, format })
        .catch((error: unknown) => {
          throw new CliError((error as Error).message, EXIT.failed);
        });
      for (const warning of warnings) context.warn(`isrscope: ${warning}`);
      return content;
    },
  };
}

export const subcommand: Subcommand = {
  help: () => `Saves a talk, a lesson or a run as one file.

  TALK         A ready-made talk: ${talkIds()}
  SCENARIO     A scenario's id. isrscope run --list prints them
  FILE, LINK   A playlist, lesson or run file, a link that carries one, or - for the standard input
  --out NAME   The file to write. Its extension chooses the format:
${Object.entries(FORMATS)
  .map(([extension, { summary }]) => `               ${extension.padEnd(7)}${summary}`)
  .join('\n')}
  --lang CODE  ${LANGUAGE_CODES.join(' or ')} (en)
  --notes      Put your talk's speaker notes into an HTML file. A .pptx always has them, and a .pdf never
  --dark       Dark slides, for .pptx and .pdf
  --no-clips   A .pptx with only the pictures at rest, which takes seconds instead of minutes

.pptx and .pdf need Playwright, and Chrome, Edge or Chromium. A slide that links to a route, such as #/drills, keeps its
link only if SITE_URL names a hosted copy.

Exits with 1 if the file cannot be made or written, or if the input is Markdown with a failed expectation, and with 2 if the input
cannot be read.`,

  async run(args, context) {
    const { values, positionals } = parseOptions(args, {
      out: { type: 'string' },
      lang: { type: 'string', default: 'en' },
      notes: { type: 'boolean', default: false },
      dark: { type: 'boolean', default: false },
      'no-clips': { type: 'boolean', default: false },
    });
    const { out, lang } = values;
    const [name] = positionals;
    if (name === undefined || positionals.length > 1)
      throw new UsageError('Name one talk, scenario, file or link.');
    if (out === undefined) throw new UsageError('Name the file to write with --out.');
    const format = FORMATS[extname(out).toLowerCase()];
    if (format === undefined)
      throw new UsageError(`--out is “${out}”, but must end with ${EXTENSIONS}.`);
    const language = languageOfTag(lang);
    if (language === null)
      throw new UsageError(`--lang is “${lang}”, but must be ${LANGUAGE_CODES.join(' or ')}.`);
    if (format === FORMATS['.html'] && (values.dark || values['no-clips']))
      throw new UsageError('--dark and --no-clips do not apply to an HTML file.');
    if (format === FORMATS['.pdf'] && values.notes)
      throw new UsageError('A PDF has no notes. Use --notes with .html, or export a .pptx.');
    if (isSameFile(name, out))
      throw new UsageError(`--out is the input “${name}”. Choose another name.`);
    const subject = await exportSubjectOf(name, context);
    const theme = values.dark ? 'dark' : 'light';
    const request = { subject, lang: language, theme, hasClips: !values['no-clips'] } as const;
    await write(out, () => format.make(request, { withNotes: values.notes }, context));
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

/** The file appears complete or not at all. Its folder is checked first, because `make` can take long. */
async function write(path: string, make: () => Promise<string | Uint8Array>): Promise<void> {
  const failure = (error: unknown): CliError => {
    const reasons: Record<string, string> = {
      ENOENT: 'its folder does not exist',
      EISDIR: 'it is a folder',
    };
    const reason = reasons[String(codeOf(error))] ?? (error as Error).message;
    return new CliError(`Cannot write ${path}: ${reason}.`, EXIT.failed);
  };
  try {
    accessSync(`${dirname(path)}/`, constants.W_OK);
  } catch (error) {
    throw failure(error);
  }
  const content = await make();
  const partial = join(dirname(path), `.isrscope-${process.pid}.partial`);
  try {
    await writeFile(partial, content);
    await rename(partial, path);
  } catch (error) {
    await rm(partial, { force: true });
    throw failure(error);
  }
}
