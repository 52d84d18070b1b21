import { InputError } from '#base/input/input-error';
import { number } from '#base/i18n/format';
import { decodeText } from './decode';
import { FileError, FormatVersionError } from './file-error';
import { isObject, type Fields } from '#sim/core/fields';
import { leadingFormat, parseJsonWithComments, positionOfField } from './json';
import { fileKinds, KINDS, type Content, type FieldReader, type Kind } from './kinds';
import { textOfCode } from './link-code';
import { linkRouteOf, type LinkRoute } from './link-route';
import { hasLessonBlock, isMarkdown } from './markdown/is-markdown';
import t from '#texts/files';
import { foldName } from './names';
import { fieldOf, withoutField } from './normalize';
import { readShareCode } from './share-code';

/**
 * The one reader behind the file pickers, drag and drop, paste and the command line. `identify` finds out what an input
 * is, and `readAs` reads it. They are two steps so that the page can leave a long run to the worker.
 */

/** The text of one of our files. */
export interface Source {
  readonly text: string;
  /** The file's name, which is the default title; null for pasted text. */
  readonly name: string | null;
}

export interface IdentifiedSource extends Source {
  /** One of the simulator's own kinds, or a tool's. */
  readonly kind: string;
  /** If the input was a link, its part from `#` on. */
  readonly route: string | null;
}

/** Bytes of any file that is loaded whole, which includes the settings that `isrscope check` reads. */
export const BYTES_MAX = Math.max(...Object.values(KINDS).map(({ bytesMax }) => bytesMax));

/** Throws FileError for a size that no kind of file may have. Call it before loading a file into memory. */
export function checkSize(bytes: number, bytesMax = BYTES_MAX): void {
  if (bytes > bytesMax) throw new FileError('file', t().tooLarge(number(bytesMax / 2 ** 20)));
}

/** Decodes the bytes of a file, a text or a link, and detects its kind. Rejects with a FileError. */
export async function identify(
  input: Uint8Array | string,
  name: string | null,
): Promise<IdentifiedSource> {
  checkSize(input.length);
  const decoded = typeof input === 'string' ? input : decodeText(input);
  const link = linkRouteOf(decoded);
  const carried = link === null ? decoded : await textOfLink(link);
  const route = link?.hash ?? null;
  if (isMarkdown(carried, name)) return { kind: 'lesson', text: carried, name, route };
  const text = withoutWrapping(carried);
  return { kind: kindOf(text), text, name, route };
}

/** The kind of file that a text is. Throws FileError. */
export function kindOf(text: string): string {
  if (isMarkdown(text, null)) return 'lesson';
  const format = leadingFormat(text);
  return located(text, () => formatOf(format === null ? parseFields(text) : { format })).kind;
}

/** Reads a JSON text that should be of this kind. lesson-file.ts reads Markdown too. Throws FileError. */
export function readAs<Of extends Kind>(kind: Of, source: Source): Content<Of> {
  return readWith<unknown>(kind, KINDS[kind].read, source) as Content<Of>;
}

/** The same for a tool's kind, whose reader only that tool loads. `bytesMax` replaces the limit of the kind. */
export function readWith<Result>(
  kind: string,
  read: FieldReader<Result>,
  { text, name }: Source,
  bytesMax?: number,
): Result {
  checkSize(text.length, bytesMax);
  return located(text, () => {
    const fields = parseFields(text);
    const { definition, version } = formatOf(fields);
    if (definition.kind !== kind) {
      throw new InputError(
        'format',
        t().otherKind(`isrscope-${definition.kind}`, `isrscope-${kind}`),
      );
    }
    checkSize(text.length, bytesMax ?? definition.bytesMax);
    // Editors use `$schema` for completion.
    const own = withoutField(withoutField(fields, 'format'), '$schema');
    return read(own, name, version);
  });
}

/** Adds the position in the file to an error about one of its fields, such as an error of the replay. */
export function locate(error: InputError, text: string): FileError {
  if (error instanceof FileError) return error;
  return new FileError(error.field, error.reason, positionOfField(text, error.field));
}

/** Whether a pasted text is meant for isrscope, so that other pastes can be ignored without an error. */
export function looksLikeOurs(text: string): boolean {
  const names = ['isrscope-', ...fileKinds().map(({ identifiedBy }) => identifiedBy)];
  const lowerCase = text.toLowerCase();
  const isJson = text.includes('{') && names.some((name) => lowerCase.includes(name));
  return isJson || hasLessonBlock(text) || linkRouteOf(text) !== null;
}

function located<Result>(text: string, read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    throw error instanceof InputError ? locate(error, text) : error;
  }
}

async function textOfLink({ kind, id }: LinkRoute): Promise<string> {
  if (kind === 'shared') return (await readShareCode(id)).text;
  if (kind !== 'playlist' && kind !== 'toolFile') throw new FileError('file', t().unknownKind);
  try {
    return await textOfCode(id);
  } catch (error) {
    throw error instanceof InputError ? new FileError(error.field, error.reason) : error;
  }
}

/** Removes byte order marks and a Markdown code fence. Lines keep their numbers. */
function withoutWrapping(text: string): string {
  const bare = text.replace(/^\ufeff+/, '').trimEnd();
  const isFenced = bare.trimStart().startsWith('```') && bare.endsWith('```');
  return isFenced ? bare.slice(0, -3).replace(/```\w*/, '') : bare;
}

function parseFields(text: string): Fields {
  if (text.trim() === '') throw new FileError('file', t().empty);
  const value = text.includes('{') ? parseJsonWithComments(text) : null;
  if (!isObject(value)) throw new FileError('file', t().unknownKind);
  return value;
}

/** The kind and version that `format` names, or else that the other fields imply. */
function formatOf(fields: Fields) {
  const format = fieldOf(fields, 'format') ?? '';
  if (format === '') {
    const definition = fileKinds().find(
      ({ identifiedBy }) => fieldOf(fields, identifiedBy) !== undefined,
    );
    if (definition === undefined) throw new FileError('file', t().unknownKind);
    return { kind: definition.kind, definition, version: definition.versions.at(-1) ?? 1 };
  }
  const shown = (typeof format === 'string' ? format : JSON.stringify(format)).slice(0, 40);
  const [, name = '', version = '1'] = /^([^/]*)(?:\/(.*))?$/.exec(shown.trim()) ?? [];
  const definition = fileKinds().find(({ kind }) => foldName(name) === `isrscope${kind}`);
  if (definition?.versions.includes(Number(version))) {
    return { kind: definition.kind, definition, version: Number(version) };
  }
  const known = (definition === undefined ? fileKinds() : [definition])
    .flatMap(({ kind, versions }) => versions.map((each) => `isrscope-${kind}/${each}`))
    .join(', ');
  if (definition !== undefined) {
    throw new FormatVersionError('format', t().newerFormat(shown, known));
  }
  throw new InputError('format', t().unknownChoice(shown, known));
}
