// Gzip members are read. An archive inside a bundle, an encrypted or sparse member, a zip method other than deflate or
// store, a link to a file outside the bundle and any damage are reported, and rule out every yes.

import type { SkipReason } from '../evidence';
import { LIMITS } from '../limits';
import { detach } from '../text/detach';
import { BrokenOff, readAhead, type Chunks } from './chunks';
import { inFolderOrder } from './folder-order';

/** What macOS, Windows, KDE and `jar` add to a folder or an archive. */
export const METADATA =
  /(?:^|[/\\])(?:__MACOSX(?:[/\\]|$)|(?:\._[^/\\]*|META-INF[/\\]MANIFEST\.MF|\.DS_Store|\.localized|\.directory|[Dd]esktop\.ini|Thumbs\.db)$)|Zone\.Identifier$/;
const LONGEST_PATH = 1000;

export type Entry = { readonly path: string } & (
  | {
      readonly kind: 'file';
      /** The memory that it takes to read the file after later entries. */
      readonly bytesToHold: number;
      /** Takes the name under which damage to this member alone is reported. */
      readonly chunks: (member: string) => AsyncGenerator<Uint8Array>;
    }
  | { readonly kind: 'link'; readonly target: string }
  | { readonly kind: 'skipped'; readonly reason: SkipReason }
  | { readonly kind: 'other' }
);

export interface MemberReader {
  read(name: string, chunks: Chunks): Promise<void>;
  skip(name: string, reason: SkipReason): void;
}

interface HeldMember {
  readonly name: string;
  readonly bytes: number;
  readonly chunks: Chunks;
}

/**
 * Reads the members of a zip or tar file. An archive lists them in any order, but the order of files matters, for example
 * among the dumps of one metadata log. Members are therefore held until the archive ends, and then read in the order of
 * their names, as a folder is. While they take too much memory, the largest is read at once.
 */
export async function readBundle(
  bundle: string,
  entries: AsyncIterable<Entry>,
  reader: MemberReader,
): Promise<void> {
  const held = new Set<HeldMember>();
  const paths = new Set<string>();
  const links = new Map<string, string>();
  let heldBytes = 0;
  let count = 0;

  async function hold(name: string, bytes: number, chunks: AsyncGenerator<Uint8Array>) {
    const member: HeldMember = { name, bytes, chunks };
    held.add(member);
    heldBytes += bytes;
    while (heldBytes > LIMITS.heldBundleBytes) {
      const largest = [...held].reduce((one, other) => (other.bytes > one.bytes ? other : one));
      held.delete(largest);
      heldBytes -= largest.bytes;
      await reader.read(largest.name, largest.chunks);
    }
    if (bytes === 0 || !held.delete(member)) return;
    // A member that breaks off before its first byte stays out.
    held.add({ name, bytes, chunks: (await readAhead(chunks, Infinity)).chunks });
  }

  try {
    for await (const entry of entries) {
      if (++count > LIMITS.bundleEntries) throw new BrokenOff(bundle, 'tooManyMembers');
      const path = pathOf(entry.path);
      const name = `${bundle}/${path}`;
      paths.add(path);
      if (entry.kind === 'link') links.set(path, detach(entry.target.slice(0, LONGEST_PATH)));
      if (!isFile(entry.path)) continue;
      if (entry.kind === 'skipped') reader.skip(name, entry.reason);
      if (entry.kind === 'file') await hold(name, entry.bytesToHold, entry.chunks(name));
    }
  } finally {
    for (const member of inFolderOrder(held, ({ name }) => name))
      await reader.read(member.name, member.chunks);
  }
  for (const path of brokenLinks(links, paths)) reader.skip(`${bundle}/${path}`, 'brokenLink');
}

/** A link to another member adds nothing. Any other link stands for a file that was not packed. */
function brokenLinks(links: ReadonlyMap<string, string>, paths: Set<string>): string[] {
  if (links.size === 0) return [];
  // An archive need not list its directories. The loop also visits the parents that it adds.
  for (const path of paths) if (paths.size < 10 * LIMITS.bundleEntries) paths.add(parentOf(path));

  function leadsToMember(from: string, target: string): boolean {
    if (target.startsWith('/')) return false;
    let path = from;
    for (const part of target.split('/')) {
      if (part === '..' && path === '') return false;
      if (part === '..') path = parentOf(path);
      else if (part !== '' && part !== '.') path = path === '' ? part : `${path}/${part}`;
      // The next link is checked by itself.
      if (links.has(path)) return true;
    }
    return paths.has(path);
  }

  return [...links]
    .filter(([path, target]) => !METADATA.test(path) && !leadsToMember(parentOf(path), target))
    .map(([path]) => path);
}

function isFile(printed: string): boolean {
  return !/[/\\]$/.test(printed) && !METADATA.test(pathOf(printed));
}

/** The path is only shown and never opened, so `..` may stay. */
function pathOf(printed: string): string {
  const parts = printed.slice(-LONGEST_PATH).split(/[/\\]/);
  return detach(parts.filter((part) => part !== '' && part !== '.').join('/'));
}

function parentOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}
