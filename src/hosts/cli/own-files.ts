/**
 * The files whose names a command chooses itself, in a folder that may also hold the user's. The folder's ledger has a line
 * with the name and the SHA-256 of everything that was written. A file is replaced only while it matches such a line, so one
 * that the user has edited is safe too. Lines are only appended, so that commands can run at the same time or be killed.
 */
import { createHash, randomUUID } from 'node:crypto';
import {
  appendFileSync,
  closeSync,
  existsSync,
  lstatSync,
  mkdirSync,
  openSync,
  readFileSync,
  readSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { oneLine } from '#base/i18n/user-text';

export const LEDGER = '.isrscope-files';
const NAMES_TOLD = 10;

/** Throws with the names of those files that exist and are not isrscope's own. Call it before any long work. */
export function checkReplaceable(folder: string, names: readonly string[]): void {
  const ledger = ledgerOf(folder);
  const others = [...new Set(names)].filter((name) => {
    const file = join(folder, name);
    const found = lstatSync(file, { throwIfNoEntry: false });
    return found !== undefined && !(found.isFile() && ledger.has(lineOf(name, file)));
  });
  if (others.length === 0) return;
  const told = others.slice(0, NAMES_TOLD).map((name) => oneLine(join(folder, name)));
  const rest = others.length - told.length;
  throw new Error(
    [
      'These files would be replaced, but isrscope did not write them, or they have changed since. Move them away, or choose another folder with --out.',
      ...told,
      ...(rest > 0 ? [`and ${rest} more`] : []),
    ].join('\n  '),
  );
}

/** Writes a file whole or not at all. Throws if that would replace one of the user's. */
export function writeOwnFile(folder: string, name: string, content: string | Uint8Array): void {
  const file = join(folder, name);
  const partial = partialBeside(file);
  mkdirSync(dirname(file), { recursive: true });
  try {
    writeFileSync(partial, content);
    moveOwnFile(folder, name, partial);
  } finally {
    rmSync(partial, { force: true });
  }
}

/** Gives a finished file its name. Throws if that would replace one of the user's. */
export function moveOwnFile(folder: string, name: string, partial: string): void {
  checkReplaceable(folder, [name]);
  noteAsOwn(folder, name, partial);
  renameSync(partial, join(folder, name));
}

/** Enters `name` in the ledger, with the content of `file`. */
export function noteAsOwn(folder: string, name: string, file = join(folder, name)): void {
  const line = lineOf(name, file);
  if (!ledgerOf(folder).has(line)) appendFileSync(join(folder, LEDGER), `${line}\n`);
}

/** A path for a file while it grows, which no other file has. */
export function partialBeside(file: string): string {
  return join(dirname(file), `.isrscope-${randomUUID()}.partial`);
}

function ledgerOf(folder: string): ReadonlySet<string> {
  const ledger = join(folder, LEDGER);
  return new Set(existsSync(ledger) ? readFileSync(ledger, 'utf8').split(/\r?\n/) : []);
}

/** Reads the file in pieces, because a video can be larger than the memory. */
function lineOf(name: string, file: string): string {
  const hash = createHash('sha256');
  const piece = Buffer.allocUnsafe(2 ** 20);
  const descriptor = openSync(file, 'r');
  try {
    for (let size; (size = readSync(descriptor, piece)) > 0;) hash.update(piece.subarray(0, size));
  } finally {
    closeSync(descriptor);
  }
  return `${hash.digest('hex')}  ${name}`;
}
